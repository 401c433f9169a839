package io.trainyard.cli.search;

import io.trainyard.cli.TerminalOutput;
import io.trainyard.cli.text.HyperparameterText;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.cli.text.Style;
import io.trainyard.cli.text.Table;
import io.trainyard.contract.search.TrialView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Formats trials as a table with a column for each hyperparameter that varies. */
final class TrialTable {
  private static final int COLUMNS = 80;
  private static final List<String> TITLES =
      List.of(">TRIAL", "RUN", "STATE", ">EPOCHS", ">ACCURACY");

  private TrialTable() {}

  /** The trials with the best validation accuracy first, and those without one last. */
  static List<TrialView> ranked(List<TrialView> trials) {
    Comparator<@Nullable Double> highestFirst = Comparator.nullsLast(Comparator.reverseOrder());
    return trials.stream()
        .sorted(Comparator.comparing(TrialView::validationAccuracy, highestFirst))
        .toList();
  }

  /** The table; if it is too wide, one column has all hyperparameters. */
  static List<String> lines(List<TrialView> trials, TerminalOutput output) {
    List<String> keys =
        trials.stream().flatMap(trial -> trial.settings().keySet().stream()).distinct().toList();
    List<String> lines = separate(trials, keys).lines(Style.PLAIN);
    int width = output.interactive() ? output.width().getAsInt() : COLUMNS;
    if (lines.stream().allMatch(line -> line.length() <= width)) {
      return separate(trials, keys).lines(output.style());
    }
    Table together = together(trials);
    return (output.interactive() ? output.fit(together) : together).lines(output.style());
  }

  private static Table separate(List<TrialView> trials, List<String> keys) {
    Stream<String> titles =
        keys.stream().map(key -> ">" + HyperparameterText.name(key).toUpperCase(Locale.ROOT));
    Table table = new Table(Stream.concat(TITLES.stream(), titles).toArray(String[]::new));
    for (TrialView trial : trials) {
      List<String> cells = cells(trial);
      Map<String, Object> settings = trial.settings();
      for (String key : keys) {
        Object value = settings.get(key);
        cells.add(value == null ? "-" : HyperparameterText.value(key, value));
      }
      table.row(cells.toArray(String[]::new));
    }
    return table;
  }

  private static Table together(List<TrialView> trials) {
    Table table =
        new Table(
            Stream.concat(TITLES.stream(), Stream.of("~HYPERPARAMETERS")).toArray(String[]::new));
    for (TrialView trial : trials) {
      List<String> cells = cells(trial);
      cells.add(HyperparameterText.of(trial.settings()));
      table.row(cells.toArray(String[]::new));
    }
    return table;
  }

  private static List<String> cells(TrialView trial) {
    Double accuracy = trial.validationAccuracy();
    return new ArrayList<>(
        List.of(
            Integer.toString(trial.number()),
            // The commands for runs accept the first characters of an id.
            "%.10s".formatted(trial.runId()),
            trial.state().name(),
            Integer.toString(trial.epochs()),
            accuracy == null ? "-" : QuantityFormat.percent(accuracy)));
  }
}
