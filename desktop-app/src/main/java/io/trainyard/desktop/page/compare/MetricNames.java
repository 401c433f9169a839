package io.trainyard.desktop.page.compare;

import io.trainyard.contract.internal.runs.RunField;
import io.trainyard.contract.internal.series.LoggedNames;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.contract.telemetry.RunSeries;
import io.trainyard.desktop.text.ScoreTexts;
import io.trainyard.desktop.text.Translations;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The metrics of the compared runs: their titles, their order and their sections. */
record MetricNames(Translations texts, List<RunView> runs) {
  /** The keys of the titles of what Trainyard's own runs report. A script's names stay its own. */
  private static final Map<String, String> OWN =
      Map.of(
          RunSeries.LOSS,
          "compare.figure.trainLoss",
          RunSeries.VALIDATION_LOSS,
          "score.loss.validation",
          RunSeries.VALIDATION_ACCURACY,
          "compare.validationScore",
          RunSeries.VALIDATION_ERROR,
          "compare.validationScore",
          RunSeries.SPEED,
          "compare.figure.speed",
          "accuracy",
          "compare.figure.trainScore",
          "learningRate",
          "compare.setting.learning_rate");

  /** What tells how good a run is comes first, and what Trainyard has measured last. */
  List<String> all() {
    return runs.stream()
        .flatMap(run -> run.metrics().keySet().stream())
        .distinct()
        .sorted(
            Comparator.comparing((String name) -> name.startsWith("auto/"))
                .thenComparing(name -> !LoggedNames.isHeldOut(name))
                .thenComparing(name -> !LoggedNames.lowerIsBetter(name))
                .thenComparing(Comparator.naturalOrder()))
        .toList();
  }

  /** The names that contain a text, by the part before their first slash. */
  Map<String, List<String>> sections(String typed) {
    String part = typed.strip().toLowerCase(Locale.ROOT);
    return all().stream()
        .filter(name -> (name + "\n" + title(name)).toLowerCase(Locale.ROOT).contains(part))
        .collect(
            Collectors.groupingBy(
                name -> name.substring(0, Math.max(0, name.indexOf('/'))),
                LinkedHashMap::new,
                Collectors.toList()));
  }

  String title(String name) {
    String key = OWN.get(name);
    if (key == null || !isOwn(name)) {
      return name;
    }
    List<ScoreMetric> scores = having(name).map(RunView::scoreMetric).distinct().toList();
    return key.equals("compare.validationScore") && scores.size() == 1
        ? new ScoreTexts(texts, scores.getFirst()).get("validation")
        : texts.get(key);
  }

  /** Whether its values are fractions of 1. The scale of a script's is unknown. */
  boolean isShare(String name) {
    return (name.equals("accuracy") || name.equals(RunSeries.VALIDATION_ACCURACY)) && isOwn(name);
  }

  /** The run with the best last value, if the name says that the metric measures quality. */
  Optional<RunView> best(String name) {
    RunField last = new RunField.Logged(RunField.Statistic.LAST, name);
    return having(name)
        .filter(run -> LoggedNames.isQuality(name))
        .filter(run -> last.keyOf(run) != null)
        .min(last.order(last.highestFirst()));
  }

  Stream<RunView> having(String name) {
    return runs.stream().filter(run -> run.metrics().containsKey(name));
  }

  private boolean isOwn(String name) {
    return having(name).allMatch(run -> run.script() == null);
  }
}
