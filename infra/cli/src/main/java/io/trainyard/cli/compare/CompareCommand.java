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
@Command(name = "compare", mixinStandardHelpOptions = true)
public final class CompareCommand extends ClusterCommand {
  @Parameters(paramLabel = "RUN", arity = "1..*", descriptionKey = "reference.runs")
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
      comparison
          .rankings()
          .forEach(one -> commandOutput.printWrapped(BestRunSentence.of(one, comparison), 0));
    }
    commandOutput.printResult(
        json, comparison, new ComparisonText(comparison, datasets).lines(commandOutput.style()));
    return ExitCode.OK;
  }
}
