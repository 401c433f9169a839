package io.trainyard.desktop.text;

import io.trainyard.contract.internal.facts.ScriptFacts;
import io.trainyard.contract.internal.runs.RunField.Logged;
import io.trainyard.contract.internal.runs.RunField.Statistic;
import io.trainyard.contract.internal.series.LoggedNames;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.script.ScriptSummary;
import io.trainyard.contract.script.ScriptView;
import io.trainyard.contract.search.SearchGoal;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Texts about the runs of users' scripts. Immutable. */
public record ScriptTexts(Translations texts) {
  private static final int MAX_NAME_LENGTH = 30;

  public String value(double value) {
    return ScriptFacts.value(value, texts.sentences());
  }

  public String value(String metric, double value) {
    return ScriptFacts.value(metric, value, texts.sentences());
  }

  public String step(ScriptView script) {
    return script.summary().latest().isEmpty()
        ? LocalFormats.NONE
        : texts.get("script.step", script.summary().step());
  }

  /** The value by which lists sort a script, or else its first metric, with its name. */
  public Optional<String> figure(RunView run) {
    ScriptSummary summary = run.script() == null ? ScriptSummary.NONE : run.script().summary();
    return summary.latest().entrySet().stream()
        .filter(
            metric -> summary.scoreName() == null || metric.getKey().equals(summary.scoreName()))
        .findFirst()
        .map(metric -> value(metric.getValue()) + " " + shortened(metric.getKey()));
  }

  /** The metric that says how good a script is: its goal, a held-out one, or else its loss. */
  public static Optional<String> mainMetric(RunView run, Optional<SearchGoal> goal) {
    if (run.script() == null) {
      return Optional.empty();
    }
    Set<String> names = Logged.names(List.of(run));
    String loss = run.script().summary().loss();
    return goal.map(SearchGoal::metric)
        .or(() -> LoggedNames.main(names))
        .or(() -> Optional.ofNullable(loss))
        .or(() -> names.stream().findFirst());
  }

  /** The last value of the {@link #mainMetric}, with its name. */
  public Optional<String> result(RunView run, Optional<SearchGoal> goal) {
    return mainMetric(run, goal)
        .flatMap(name ->
            // The summary is the first to have the last values, but a list has only a few of them.
            Optional.ofNullable(run.script())
                .map(script -> script.summary().latest().get(name))
                .or(() -> Optional.ofNullable(new Logged(Statistic.LAST, name).valueOf(run)))
                .map(last -> value(last) + " " + shortened(name)));
  }

  private static String shortened(String name) {
    return name.length() <= MAX_NAME_LENGTH ? name : name.substring(0, MAX_NAME_LENGTH) + "…";
  }
}
