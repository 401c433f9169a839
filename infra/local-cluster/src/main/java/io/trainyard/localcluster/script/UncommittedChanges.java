package io.trainyard.localcluster.script;

import io.trainyard.contract.script.Secrets;
import io.trainyard.contract.script.SourceSecrets;
import io.trainyard.system.script.queue.KeyFiles;
import io.trainyard.system.script.queue.Programs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The changes to the tracked files of a script's repository, as every member of a cluster may read
 * them.
 *
 * @param known masks the secrets that the command and its variables name
 */
public record UncommittedChanges(UnaryOperator<String> known, Consumer<String> say) {
  static final int MAX_BYTES = 1_000_000;

  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final Pattern FILE = Pattern.compile("(?md)^(?=diff --git )");
  private static final Pattern HUNK = Pattern.compile("(?md)^(?=@@ )");

  /** A repository of the user's whole home is about settings and logins, not about the script. */
  public Optional<byte[]> in(Path folder) {
    Path home = Path.of(System.getProperty("user.home"));
    Path top = Git.repository(folder).filter(found -> !found.equals(home)).orElse(null);
    if (top == null || Programs.find("git", System.getenv()).isEmpty()) {
      return Optional.empty();
    }
    try {
      String diff = of(diff(top), known);
      return diff.isEmpty() ? Optional.empty() : Optional.of(diff.getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      say.accept("The run does not keep the uncommitted changes: " + e.getMessage());
      return Optional.empty();
    }
  }

  /** Unlike "git diff", diff-index ignores the user's settings and never writes the index. */
  static byte[] diff(Path top) throws IOException {
    List<String> words = new ArrayList<>();
    words.addAll(List.of("-c", "core.quotePath=false", "-c", "core.bigFileThreshold=500000"));
    words.addAll(List.of("-c", "diff.suppressBlankEmpty=false", "diff-index", "--patch", "-M"));
    words.addAll(List.of("--no-ext-diff", "--no-textconv", base(top), "--"));
    return Programs.firstBytes(git(top, words), TIMEOUT, MAX_BYTES + 1);
  }

  private static String base(Path top) throws IOException {
    try {
      return Programs.output(git(top, List.of("rev-parse", "--verify", "HEAD")), TIMEOUT).strip();
    } catch (IOException withoutCommits) {
      List<String> emptyTree = List.of("hash-object", "-t", "tree", "--stdin");
      return Programs.output(git(top, emptyTree), TIMEOUT).strip();
    }
  }

  private static ProcessBuilder git(Path top, List<String> words) {
    return new ProcessBuilder(Stream.concat(Stream.of("git"), words.stream()).toList())
        .directory(top.toFile());
  }

  static String of(byte[] diff, UnaryOperator<String> known) {
    String text = new String(diff, StandardCharsets.UTF_8);
    boolean cut = diff.length > MAX_BYTES;
    StringBuilder kept = new StringBuilder();
    // Half of a secret might not be recognised.
    String whole = cut ? text.substring(0, text.lastIndexOf('\n') + 1) : text;
    for (String file : FILE.splitAsStream(whole).toList()) {
      String header = file.lines().findFirst().orElse("");
      if (isKey(header)) {
        kept.append("# Left out, as keys: ")
            .append(header.substring("diff --git ".length()))
            .append('\n');
      } else {
        HUNK.splitAsStream(file).forEach(part -> kept.append(masked(part, known)));
      }
    }
    return cut ? kept + "# The changes beyond 1 MB are left out.\n" : kept.toString();
  }

  /** The header has both names of a renamed file, perhaps in quotes. */
  private static boolean isKey(String header) {
    List<String> paths = List.of(header.replace("\"", "").split(" [ab]/", -1));
    return paths.stream()
        .skip(1)
        .anyMatch(path ->
            KeyFiles.leadsToKey(path)
                || SourceSecrets.namesSecret(path.replaceAll(".*/\\.?|^\\.|\\.[^/]*$", "")));
  }

  private static String masked(String part, UnaryOperator<String> known) {
    if (!part.startsWith("@@ ")) {
      // The hash of a short file would let others guess its content.
      return part.replaceAll("(?md)^index .*\n", "");
    }
    List<String> lines = List.of(part.split("\n"));
    // After the line numbers, git repeats a line of the file.
    StringBuilder kept = new StringBuilder(lines.getFirst().replaceFirst("(?s) @@.*", " @@\n"));
    SourceSecrets before = new SourceSecrets();
    SourceSecrets after = new SourceSecrets();
    for (String line : lines.subList(1, lines.size())) {
      String end = line.endsWith("\r") ? "\r\n" : "\n";
      String text = line.substring(1, line.length() + 1 - end.length());
      String masked =
          switch (line.charAt(0)) {
            case '-' -> before.masked(text);
            case '+' -> after.masked(text);
            case ' ' -> stricter(text, before.masked(text), after.masked(text));
            default -> line.startsWith("\\ ") ? text : Secrets.MASK;
          };
      kept.append(line.charAt(0)).append(known.apply(masked)).append(end);
    }
    return kept.toString();
  }

  private static String stricter(String text, String one, String other) {
    return one.equals(other) || other.equals(text) ? one : one.equals(text) ? other : Secrets.MASK;
  }
}
