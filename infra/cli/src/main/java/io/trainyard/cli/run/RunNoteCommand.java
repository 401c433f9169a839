package io.trainyard.cli.run;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.UsageException;
import io.trainyard.client.RunsClient;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.run.AnnotateRequest;
import io.trainyard.contract.run.RunView;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code trainyard note}: shows or replaces the note of a run. */
@Command(name = "note", mixinStandardHelpOptions = true)
public final class RunNoteCommand extends SingleRunCommand {
  @Parameters(index = "1", arity = "0..1", paramLabel = "TEXT", descriptionKey = "text")
  private @Nullable String text;

  public RunNoteCommand(CommandContext context) {
    super(context);
  }

  @Override
  void check() {
    String note = text;
    if (note != null) {
      UsageException.ifRefused(() -> AnnotateRequest.notes(note));
    }
  }

  @Override
  RunView send(RunsClient runs, RunView known) {
    return text == null ? known : runs.annotate(known.runId(), AnnotateRequest.notes(text));
  }

  @Override
  String describe(RunView run) {
    String notes = run.notes();
    return notes == null
        ? "Run " + run.runId() + " has no note."
        : notes.lines().map(Words::safe).collect(Collectors.joining(System.lineSeparator()));
  }
}
