package io.trainyard.cli.search;

import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.cli.text.HyperparameterText;
import io.trainyard.cli.text.ScoreText;
import io.trainyard.cli.text.Style;
import io.trainyard.cli.text.Table;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.contract.search.SearchGoal;
import io.trainyard.contract.search.SearchView;
import io.trainyard.contract.search.TrialView;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Formats trials as a table with a column for each hyperparameter that varies. */
final class TrialTable {
  private static final int COLUMNS = 80;

  private TrialTable() {}

  /** The trials with the best validation score first, and those without one last. */
  static List<TrialView> ranked(SearchView search) {
    return search.trials().stream().sorted(search.bestFirst()).toList();
  }

  /** The table; if it is too wide, one column has all hyperparameters. */
  static List<String> lines(
      List<TrialView> trials,
      ScoreMetric metric,
      @Nullable SearchGoal goal,
      TerminalOutput output) {
    List<String> titles =
        goal == null
            ? List.of(
                ">TRIAL", "RUN", "STATE", ">EPOCHS", ">VAL. " + ScoreText.title(Stream.of(metric)))
            : List.of(">TRIAL", "RUN", "STATE", ">VALUES", ">" + goal.metric());
    List<String> keys =
        trials.stream().flatMap(trial -> trial.settings().keySet().stream()).distinct().toList();
    List<String> lines = separate(trials, titles, keys).lines(Style.PLAIN);
    int width = output.interactive() ? output.width().getAsInt() : COLUMNS;
    if (lines.stream().allMatch(line -> line.length() <= width)) {
      return separate(trials, titles, keys).lines(output.style());
    }
    Table together = together(trials, titles);
    return (output.interactive() ? output.fit(together) : together).lines(output.style());
  }

  private static Table separate(List<TrialView> trials, List<String> first, List<String> keys) {
    Stream<String> titles =
        keys.stream().map(key -> ">" + HyperparameterText.name(key).toUpperCase(Locale.ROOT));
    Table table = table(first, titles);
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

  private static Table together(List<TrialView> trials, List<String> first) {
    Table table = table(first, Stream.of("~HYPERPARAMETERS"));
    for (TrialView trial : trials) {
      List<String> cells = cells(trial);
      cells.add(HyperparameterText.of(trial.settings()));
      table.row(cells.toArray(String[]::new));
    }
    return table;
  }

  private static Table table(List<String> first, Stream<String> lastTitles) {
    return new Table(Stream.concat(first.stream(), lastTitles).toArray(String[]::new));
  }

  private static List<String> cells(TrialView trial) {
    return new ArrayList<>(
        List.of(
            Integer.toString(trial.number()),
            // The commands for runs accept the first characters of an id.
            "%.10s".formatted(trial.runId()),
            trial.state().name(),
            Integer.toString(trial.epochs()),
            trial.value() == null
                ? ScoreText.value(trial.validationScore())
                : SearchGoal.text(trial.value())));
  }
}
