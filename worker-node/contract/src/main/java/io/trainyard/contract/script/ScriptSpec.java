package io.trainyard.contract.script;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunFieldLimits;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * What is known of a user's script when its run begins.
 *
 * @param command the program and its arguments
 * @param computer on which it was started or queued
 * @param commit of its git repository, with "-dirty" after it if files have changed
 * @param job null unless the cluster is to run it
 * @param project by default the name of its folder; null if that is not known
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ScriptSpec(
    List<String> command,
    @Nullable String computer,
    @Nullable String commit,
    @Nullable ScriptJob job,
    @Nullable String project) {
  private static final int MAX_COMMAND_LENGTH = 16_000;
  private static final int MAX_TITLE_LENGTH = 60;
  private static final Pattern PLAIN_WORD = Pattern.compile("[^\\s\"']+");

  public ScriptSpec {
    ScriptLimits.require(
        command != null
            && !command.isEmpty()
            && command.stream().allMatch(Objects::nonNull)
            && String.join(" ", command).length() <= MAX_COMMAND_LENGTH,
        "command",
        "The command must have 1 to 16,000 characters.");
    ScriptLimits.require(
        computer == null || ScriptLimits.isName(computer),
        "computer",
        "The computer needs a printable name.");
    ScriptLimits.require(
        commit == null || commit.matches("[0-9a-f]{7,64}(-dirty)?"),
        "commit",
        "The commit must be a hash.");
    if (job != null && job.ranks() != null) {
      RankOptions.checkCommand(command);
    }
    command = List.copyOf(command);
    project = project == null ? null : RunFieldLimits.project(project);
  }

  /** The default project of the scripts in a folder: its name, or null if that cannot be one. */
  public static @Nullable String projectOf(Path folder) {
    String name = Words.printable(Objects.toString(folder.getFileName(), "")).strip();
    return name.isEmpty() || name.length() > RunFieldLimits.MAX_NAME_LENGTH ? null : name;
  }

  public ScriptSpec withCommand(List<String> other) {
    return new ScriptSpec(other, computer, commit, job, project);
  }

  public ScriptSpec withComputer(@Nullable String other) {
    return new ScriptSpec(command, other, commit, job, project);
  }

  public ScriptSpec withProject(@Nullable String other) {
    return new ScriptSpec(command, computer, commit, job, other);
  }

  public ScriptSpec withJob(@Nullable ScriptJob other) {
    return new ScriptSpec(command, computer, commit, other, project);
  }

  /** Returns it as everyone may see it. */
  public ScriptSpec masked() {
    List<String> words = Secrets.masked(command);
    // A mask can be longer than its secret.
    boolean fits = String.join(" ", words).length() <= MAX_COMMAND_LENGTH;
    return withCommand(fits ? words : List.of(Secrets.MASK))
        .withJob(job == null ? null : job.masked());
  }

  /**
   * Takes a command that was changed from the masked one. A masked word gets its secret back only
   * behind the same word as before, or "--note ***" would show the secret to everyone.
   */
  public ScriptSpec edited(List<String> shown) {
    List<String> masked = Secrets.masked(command);
    List<Integer> unused = new ArrayList<>(IntStream.range(0, masked.size()).boxed().toList());
    List<String> words = new ArrayList<>(shown);
    for (int i = 0; i < shown.size(); i++) {
      if (shown.get(i).contains(Secrets.MASK)) {
        List<String> pair = withWordBefore(shown, i);
        Integer origin =
            unused.stream()
                .filter(at -> withWordBefore(masked, at).equals(pair))
                .findFirst()
                .orElseThrow(ScriptSpec::movedSecret);
        unused.removeIf(origin::equals);
        words.set(i, command.get(origin));
      }
    }
    return withCommand(words);
  }

  private static List<String> withWordBefore(List<String> words, int index) {
    return words.subList(Math.max(0, index - 1), index + 1);
  }

  private static TrainyardException movedSecret() {
    return TrainyardException.ofField(
        ErrorCode.INVALID_REQUEST,
        "command",
        "*** stands for a secret only behind the same word as before. Type the value instead.");
  }

  /** The name of its Python file, or else of its program, such as "train.py". */
  public String title() {
    List<String> words = Secrets.masked(command);
    String file =
        words.stream().filter(word -> word.endsWith(".py")).findFirst().orElse(words.get(0));
    String name =
        Words.printable(
            file.substring(Math.max(file.lastIndexOf('/'), file.lastIndexOf('\\')) + 1));
    return name.isBlank() || name.length() > MAX_TITLE_LENGTH ? "script" : name;
  }

  /** The command as one line. Quotes only show where an argument ends, because shells differ. */
  public String commandLine() {
    return command.stream()
        .map(word -> PLAIN_WORD.matcher(word).matches() ? word : '"' + word + '"')
        .map(Words::safe)
        .collect(Collectors.joining(" "));
  }
}
