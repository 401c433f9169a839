package io.trainyard.cli.compare;

import io.trainyard.cli.ClusterCommand;
import io.trainyard.cli.CommandContext;
import io.trainyard.cli.TerminalOutput;
import io.trainyard.cli.UsageException;
import io.trainyard.cli.run.RunLookup;
import io.trainyard.client.DatasetNames;
import io.trainyard.client.compare.Comparison;
import io.trainyard.client.compare.Setting;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Parameters;

/** {@code trainyard compare}: shows the settings and results of runs side by side. */
@Command(
    name = "compare",
    mixinStandardHelpOptions = true,
    description = {
      "Compare the results of 2 to 10 runs, say whether they differ by more than noise, and show the settings that differ.",
      "In the table, `best` is the lowest loss or error, or the highest accuracy. `train loss` is measured on"
          + " single batches."
    },
    footerHeading = "%nExamples:%n",
    footer = {"  trainyard compare baseline faster", "  trainyard compare 3f2a 9c01 last --json"})
public final class CompareCommand extends ClusterCommand {
  @Parameters(paramLabel = "RUN", arity = "1..*", description = RunLookup.SEVERAL)
  private List<String> runs = List.of();

  public CompareCommand(CommandContext context) {
    super(context);
  }

  @Override
  public Integer call() {
    List<String> ids = RunLookup.ids(context.client(), runs);
    if (!Comparison.allows(ids.size())) {
      throw new UsageException(
          "Give %s to %s different runs, not %s."
              .formatted(Comparison.FEWEST, Comparison.MOST, ids.size()));
    }
    Comparison comparison = Comparison.of(context.client().runs(), ids);
    TerminalOutput commandOutput = context.terminal();
    DatasetNames datasets =
        json
            ? DatasetNames.NONE
            : DatasetNames.load(
                context.client().datasets(),
                comparison.differing().stream()
                    .filter(setting -> setting.key() == Setting.Key.DATASET)
                    .flatMap(setting -> setting.values().stream()));
    if (!json) {
      BestRunSentence.of(comparison).ifPresent(text -> commandOutput.printWrapped(text, 0));
    }
    commandOutput.printResult(
        json, comparison, new ComparisonText(comparison, datasets).lines(commandOutput.style()));
    return ExitCode.OK;
  }
}
