package io.trainyard.cli.script;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.JsonLinesCommand;
import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.run.MultiRunCommand;
import io.trainyard.cli.text.TimeFormat;
import io.trainyard.client.RunsClient;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.script.ResumeRequest;
import io.trainyard.contract.script.Resumption;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.contract.script.ScriptView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * {@code trainyard resume}: resumes paused runs, and starts ended scripts again with their files.
 */
@Command(name = "resume", mixinStandardHelpOptions = true)
public final class ResumeCommand extends MultiRunCommand {
  private static final String WAITING = "Waiting for the last files of the earlier attempt ...";

  @Option(names = "--from-attempt", paramLabel = "N")
  private @Nullable Integer fromAttempt;

  @Option(names = "--detach", descriptionKey = "follow-options.detach")
  private boolean detach;

  @Option(names = "--json", description = JsonLinesCommand.JSON_HELP)
  private boolean json;

  @Spec private @Nullable CommandSpec spec;
  private int scriptExitCode;

  public ResumeCommand(CommandContext context) {
    super(context);
  }

  @Override
  public Integer call() {
    if (references().isEmpty()) {
      throw new UsageException(
          "Name the run before --, as in `trainyard resume last -- --epochs 20`.");
    }
    return Math.max(super.call(), scriptExitCode);
  }

  /** The words after {@code --}, which the parser counts among the runs; null without it. */
  private @Nullable List<String> arguments() {
    List<String> words =
        Objects.requireNonNull(spec).root().commandLine().getParseResult().expandedArgs();
    return words.contains("--") ? words.subList(words.indexOf("--") + 1, words.size()) : null;
  }

  @Override
  protected List<String> references() {
    List<String> all = super.references();
    List<String> arguments = arguments();
    return all.subList(0, all.size() - (arguments == null ? 0 : arguments.size()));
  }

  @Override
  protected void send(RunsClient runs, String runId) {
    var request = new ResumeRequest(arguments(), fromAttempt);
    ScriptView before = runs.find(runId).script();
    if (before == null) {
      printState(runs.resume(runId, request, () -> {}), json);
      return;
    }
    QueuedScript output = QueuedScript.of(context, json, detach || references().size() > 1);
    try {
      RunView run = runs.resume(runId, request, () -> output.messages().say(WAITING));
      describe(before, Objects.requireNonNull(run.script())).forEach(output.messages()::say);
      scriptExitCode = output.run(() -> run);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      scriptExitCode = ExitCode.SOFTWARE;
    }
  }

  private static List<String> describe(ScriptView before, ScriptView now) {
    List<ScriptFile> files = now.files().stream().filter(file -> !file.describesRun()).toList();
    List<String> sentences = new ArrayList<>();
    if (files.isEmpty()) {
      sentences.add("The run has no files, so the script starts without a checkpoint.");
    }
    files.stream()
        .filter(file -> file.modifiedAt() != null)
        .max(Comparator.comparing(ScriptFile::modifiedAt))
        .map(ResumeCommand::age)
        .ifPresent(sentences::add);
    before.earlier().stream()
        .filter(attempt -> !now.earlier().contains(attempt))
        .map(attempt ->
            "The files of attempt %d are deleted, because a run keeps those of %d earlier attempts."
                .formatted(attempt.attempt(), Resumption.MAX_EARLIER))
        .forEach(sentences::add);
    return sentences;
  }

  private static String age(ScriptFile newest) {
    Instant written = Instant.ofEpochMilli(Objects.requireNonNull(newest.modifiedAt()));
    return "Its newest file, %s, was written %s."
        .formatted(newest.name(), new TimeFormat(Clock.systemUTC()).ago(written));
  }
}
