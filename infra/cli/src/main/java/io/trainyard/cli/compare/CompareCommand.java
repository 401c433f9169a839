package io.trainyard.cli.compare;

import io.trainyard.cli.command.ClusterCommand;
import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.run.RunLookup;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.client.DatasetNames;
import io.trainyard.client.compare.Comparison;
import io.trainyard.client.compare.NetworkComparison;
import io.trainyard.client.compare.Setting;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.text.ModelNames;
import io.trainyard.contract.run.Ranking;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Parameters;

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
              .formatted(Comparison.MIN_RUNS, Comparison.MAX_RUNS, ids.size()));
    }
    Comparison comparison =
        json
            ? Comparison.of(context.client().runs(), ids)
            : Comparison.of(context.client().runs(), ids, ModelNames.PLAIN::of);
    TerminalOutput terminal = context.terminal();
    DatasetNames datasets =
        context.datasetNames(
            json,
            comparison.differing().stream()
                .filter(setting -> setting.key() == Setting.Key.DATASET)
                .flatMap(setting -> setting.values().stream()));
    if (!json) {
      comparison
          .rankings()
          .forEach(ranking -> terminal.printWrapped(verdict(ranking, comparison), 0));
    }
    terminal.printResult(
        json,
        comparison,
        new ComparisonText(comparison, networks(ids), datasets).lines(terminal.style()));
    return ExitCode.OK;
  }

  private NetworkComparison networks(List<String> ids) {
    try {
      return json ? NetworkComparison.NONE : NetworkComparison.of(context.client().runs(), ids);
    } catch (TrainyardException e) {
      // Without the networks, the table has the setting "layers".
      return NetworkComparison.NONE;
    }
  }

  /** Says which run is best, and whether that may be chance. */
  private static String verdict(Ranking ranking, Comparison comparison) {
    String best = name(ranking.best(), comparison);
    List<String> close = ranking.withinNoise().stream().map(run -> name(run, comparison)).toList();
    String items = QuantityFormat.count(ranking.best().estimate().items(), "held-out item");
    return close.isEmpty()
        ? "On the same %s, run %s is best, and its lead is significant.".formatted(items, best)
        : "On the same %s, no run is clearly best: the lead of %s over %s is not significant."
            .formatted(items, best, Words.all(close, "and"));
  }

  /** Returns the run's name, or its id if another run has the same name. */
  private static String name(Ranking.Place run, Comparison comparison) {
    return comparison.outcomes().stream()
        .filter(outcome -> outcome.runId().equals(run.runId()))
        .flatMap(outcome -> Stream.ofNullable(outcome.name()))
        .filter(name ->
            comparison.outcomes().stream().filter(outcome -> name.equals(outcome.name())).count()
                == 1)
        .map(Words::printable)
        .findFirst()
        .orElse(run.runId());
  }
}
