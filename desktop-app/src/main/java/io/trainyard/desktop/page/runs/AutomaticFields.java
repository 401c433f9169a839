package io.trainyard.desktop.page.runs;

import io.trainyard.contract.internal.runs.RunField;
import io.trainyard.contract.internal.runs.RunField.Fact;
import io.trainyard.contract.internal.runs.RunField.Logged;
import io.trainyard.contract.internal.runs.RunField.Statistic;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.script.ScriptView;
import io.trainyard.desktop.text.ScriptTexts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The columns that the listed runs get without being asked: the main metrics of scripts, and the
 * settings that differ. Immutable.
 *
 * @param dispensable the ids of the columns that a narrow table hides before all others
 */
record AutomaticFields(List<RunField> fields, List<String> dispensable) {
  static final AutomaticFields NONE = new AutomaticFields(List.of(), List.of());

  /** JavaFX builds a cell for each column of each visible row. */
  private static final int MAX_SETTINGS = 8;

  /** Takes the runs, and the metrics by which searches judge some of them. */
  static AutomaticFields of(Collection<RunView> runs, List<String> goals) {
    List<RunView> scripts = runs.stream().filter(run -> run.script() != null).toList();
    List<RunView> trainings = runs.stream().filter(run -> run.script() == null).toList();
    List<RunField> fields = new ArrayList<>();
    Stream.concat(goals.stream(), mainMetrics(scripts))
        .distinct()
        .forEach(name -> fields.add(new Logged(Statistic.LAST, name)));
    List<RunField> hyperparameters = RunField.differing(trainings);
    Stream.concat(RunField.differing(scripts).stream(), hyperparameters.stream())
        .limit(MAX_SETTINGS)
        .forEach(fields::add);
    List<String> dispensable = new ArrayList<>();
    if (!scripts.isEmpty() && Fact.PROJECT.differsAmong(runs)) {
      fields.add(Fact.PROJECT);
    }
    if (trainings.isEmpty() && !scripts.isEmpty()) {
      dispensable.addAll(List.of("dataset", "labels", RunsTableColumns.SCORE));
    } else if (Fact.PROJECT.differsAmong(runs) || Fact.MODEL.differsAmong(runs)) {
      // Most of them differ only because other data and models have other defaults.
      hyperparameters.reversed().forEach(field -> dispensable.add(field.id()));
    }
    return new AutomaticFields(List.copyOf(fields), List.copyOf(dispensable));
  }

  /** All that the choice takes from a run, so that it is only repeated if this changes. */
  static List<Object> basis(RunView run) {
    ScriptView script = run.script();
    String project = Objects.requireNonNullElse(run.project(), "");
    return script == null
        ? List.of(project, run.training().model(), run.training().hyperparameters())
        : List.of(project, script.config(), script.summary().latest().size(), run.metrics().size());
  }

  /** The main held-out metric and the loss of the newest script that has logged something. */
  private static Stream<String> mainMetrics(List<RunView> scripts) {
    for (RunView run : scripts) {
      String loss = Objects.requireNonNull(run.script()).summary().loss();
      Optional<String> main = ScriptTexts.mainMetric(run, Optional.empty());
      if (main.isPresent()) {
        return Stream.concat(main.stream(), Stream.ofNullable(loss));
      }
    }
    return Stream.empty();
  }
}
