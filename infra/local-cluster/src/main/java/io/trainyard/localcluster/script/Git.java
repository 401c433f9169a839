package io.trainyard.localcluster.script;

import io.trainyard.localcluster.script.NotSentException.Why;
import io.trainyard.system.file.PatientFiles;
import io.trainyard.system.script.queue.Programs;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks git about the folder of a script. */
public final class Git {
  private static final Pattern HEAD = Pattern.compile("(?m)^# branch.oid ([0-9a-f]{7,64})$");
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private Git() {}

  /** Does without git, because a Mac that lacks it answers each call with a dialog. */
  static Optional<Path> repository(Path folder) {
    return Stream.iterate(folder, Objects::nonNull, Path::getParent)
        .filter(parent -> Files.exists(parent.resolve(".git")))
        .findFirst();
  }

  /** Returns the hash, with "-dirty" if a tracked file has changed. */
  public static Optional<String> commit(Path folder) {
    if (repository(folder).isEmpty()) {
      return Optional.empty();
    }
    var git = new ProcessBuilder("git", "--no-optional-locks", "status", "--porcelain=v2", "-buno");
    try {
      String status = Programs.output(git.directory(folder.toFile()), Duration.ofSeconds(3));
      String dirty = status.lines().allMatch(line -> line.startsWith("#")) ? "" : "-dirty";
      return HEAD.matcher(status).results().findFirst().map(head -> head.group(1) + dirty);
    } catch (IOException e) {
      // Without git, a run has no commit.
      return Optional.empty();
    }
  }

  /** Returns the ignored files and folders, with the folder itself if it is ignored as a whole. */
  static Set<Path> ignored(Path folder, Map<String, String> environment) {
    String git =
        Programs.find("git", environment)
            .map(Path::toString)
            .orElseThrow(() ->
                new NotSentException(
                    Why.NO_GIT,
                    folder,
                    "Nothing was sent. Install git, so that the files that it ignores stay here."));
    Path top = repository(folder).orElse(null);
    try {
      if (top == null) {
        return alone(folder, git, List.of());
      } else if (top.equals(folder) || !isIgnored(folder, git)) {
        return list(folder, git);
      }
      // Git does not look into an ignored folder.
      Set<Path> ignored = alone(folder, git, inherited(top, folder));
      ignored.add(folder);
      return ignored;
    } catch (IOException e) {
      throw new NotSentException(
          Why.GIT_FAILED,
          folder,
          "Nothing was sent, because git cannot tell what it ignores in %s. `git status` there says why. (%s)"
              .formatted(folder, e.getMessage()));
    }
  }

  private static boolean isIgnored(Path folder, String git) {
    try {
      return !ask(folder, List.of(git, "check-ignore", "--no-index", ".")).isEmpty();
    } catch (IOException no) {
      // A broken repository fails in the same way, and then again in the listing.
      return false;
    }
  }

  /** The patterns from above, as the folder's own would be written, but none that matches all. */
  private static List<String> inherited(Path top, Path folder) throws IOException {
    List<String> patterns = new ArrayList<>();
    for (Path above = folder.getParent();
        above != null && above.startsWith(top);
        above = above.getParent()) {
      String way =
          Pattern.quote(above.relativize(folder).toString().replace(File.separatorChar, '/'));
      for (String name : List.of(".gitignore", ".git/info/exclude")) {
        Path file = above.resolve(name);
        String text =
            Files.isRegularFile(file)
                ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                : "";
        patterns.addAll(
            0,
            text.replace("\uFEFF", "")
                .lines()
                .filter(line -> line.matches("!?((\\*\\*/.*)|[^/]*/?|/?" + way + "/.*)"))
                .map(line -> line.replaceFirst("^(!?)/?" + way + "/", "$1/"))
                .filter(line -> !line.matches("[!*/\\s]*"))
                .toList());
      }
    }
    return patterns;
  }

  /** Treats the folder as a new repository. */
  private static Set<Path> alone(Path folder, String git, List<String> patterns)
      throws IOException {
    Path empty = Files.createTempDirectory("trainyard-git");
    try {
      var _ = ask(empty, List.of(git, "init", "--bare"));
      Files.write(Files.createDirectories(empty.resolve("info")).resolve("exclude"), patterns);
      return list(folder, git, "--git-dir=" + empty, "--work-tree=" + folder);
    } finally {
      PatientFiles.deleteTree(empty);
    }
  }

  private static Set<Path> list(Path folder, String... git) throws IOException {
    List<String> command = new ArrayList<>(List.of(git));
    command.addAll(
        List.of("ls-files", "-z", "--others", "--ignored", "--exclude-standard", "--directory"));
    return Stream.of(ask(folder, command).split("\0"))
        .map(name -> folder.resolve(name).normalize())
        .filter(path -> !path.equals(folder))
        .collect(Collectors.toCollection(HashSet::new));
  }

  private static String ask(Path folder, List<String> command) throws IOException {
    return Programs.output(new ProcessBuilder(command).directory(folder.toFile()), TIMEOUT);
  }
}
