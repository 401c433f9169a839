package io.trainyard.cli.run;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.UsageException;
import io.trainyard.client.RunsClient;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.run.AnnotateRequest;
import io.trainyard.contract.run.RunView;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code trainyard tag}: adds, removes or lists the tags of a run. */
@Command(name = "tag", mixinStandardHelpOptions = true)
public final class RunTagCommand extends SingleRunCommand {
  @Parameters(index = "1..*", arity = "0..*", paramLabel = "[+|-]TAG", descriptionKey = "tag")
  private List<String> changes = new ArrayList<>();

  public RunTagCommand(CommandContext context) {
    super(context);
  }

  @Override
  void check() {
    UsageException.ifRefused(
        () -> AnnotateRequest.tags(changes.stream().map(RunTagCommand::tag).toList()));
  }

  @Override
  RunView send(RunsClient runs, RunView known) {
    if (changes.isEmpty()) {
      return known;
    }
    Set<String> tags = new LinkedHashSet<>(known.tags());
    for (String change : changes) {
      if (change.startsWith("-")) {
        tags.remove(tag(change));
      } else {
        tags.add(tag(change));
      }
    }
    List<String> wanted = tags.stream().toList();
    return runs.annotate(
        known.runId(), UsageException.ifRefused(() -> AnnotateRequest.tags(wanted)));
  }

  @Override
  String describe(RunView run) {
    return run.tags().isEmpty()
        ? "Run " + run.runId() + " has no tags."
        : "Run " + run.runId() + ": " + Words.safe(String.join(", ", run.tags()));
  }

  private static String tag(String change) {
    return change.startsWith("+") || change.startsWith("-") ? change.substring(1) : change;
  }
}
