package io.trainyard.cli.search;

import io.trainyard.cli.command.ClusterCommand;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.cli.text.TimeFormat;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.internal.text.ModelNames;
import io.trainyard.contract.run.ModelChoice;
import io.trainyard.contract.script.ScriptSpec;
import io.trainyard.contract.search.SearchView;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Parameters;

@Command(name = "show", mixinStandardHelpOptions = true)
public final class SearchShowCommand extends ClusterCommand {
  private static final int LABEL_WIDTH = 11;

  @Parameters(paramLabel = "SEARCH", descriptionKey = "reference.search")
  private String search = "";

  public SearchShowCommand(CommandContext context) {
    super(context);
  }

  @Override
  public Integer call() {
    SearchView view = SearchCommand.find(context.client(), search);
    if (json) {
      context.terminal().printJson(view);
    } else {
      print(view);
    }
    return ExitCode.OK;
  }

  private void print(SearchView view) {
    TerminalOutput output = context.terminal();
    TimeFormat timeFormat = context.times();
    line("search", view.searchId());
    line("name", view.name());
    line("person", view.submittedBy());
    String state = output.style().state(view.state()) + ": " + Words.safe(view.reason());
    output.printField("state", LABEL_WIDTH, state);
    ScriptSpec script = view.script();
    line("script", script == null ? null : script.commandLine());
    line("model", script == null ? ModelNames.PLAIN.of(view) : null);
    ModelChoice choice = view.choice();
    if (choice != null) {
      line("choice", choice.reason());
    }
    if (script == null) {
      line("dataset", context.datasetNames(Stream.of(view.dataset())).of(view.dataset(), null));
    }
    line("plan", SearchDetailsText.plan(view));
    line("varies", SearchDetailsText.space(view));
    line(
        "trials",
        "%s of %s have ended, %s in total"
            .formatted(
                view.endedTrials(),
                view.runs(),
                QuantityFormat.count(view.epochsTrained(), script == null ? "epoch" : "value")));
    line("submitted", timeFormat.full(view.submittedAt()));
    line("ended", view.endedAt() == null ? null : timeFormat.full(view.endedAt()));
    if (!view.trials().isEmpty()) {
      output.print("");
      TrialTable.lines(TrialTable.ranked(view), view.scoreMetric(), view.goal(), output)
          .forEach(output::print);
      output.print("");
    }
    SearchDetailsText.outcome(view).forEach(output::print);
  }

  private void line(String label, @Nullable String value) {
    if (value != null) {
      context.terminal().printField(label, LABEL_WIDTH, Words.safe(value));
    }
  }
}
