package io.trainyard.desktop.page.compare;

import io.trainyard.client.compare.Setting;
import io.trainyard.contract.internal.runs.FieldValue;
import io.trainyard.contract.internal.runs.RunField.Logged;
import io.trainyard.contract.internal.runs.RunField.Statistic;
import io.trainyard.contract.internal.series.LoggedNames;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.ScriptWork;
import io.trainyard.contract.search.SearchGoal;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.text.ScriptTexts;
import io.trainyard.desktop.text.Translations;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Chooses what the table says about scripts. The goals are those of their searches. */
record ScriptRows(Translations texts, List<RunView> runs, List<SearchGoal> goals) {
  /** The values by run id. None is the best if they are equal, or do not measure quality. */
  record Row(String title, Map<String, Double> values, @Nullable Double best) {}

  static ScriptRows of(Translations texts, List<ComparedRun> runs, ClusterSnapshot cluster) {
    List<RunView> all = runs.stream().filter(ComparedRun::isScript).map(ComparedRun::run).toList();
    return new ScriptRows(
        texts, all, all.stream().flatMap(run -> cluster.goalOf(run).stream()).toList());
  }

  /** The goals, or else the main metric of each script. */
  List<String> mainMetrics() {
    Stream<String> own =
        runs.stream().flatMap(run -> ScriptTexts.mainMetric(run, Optional.empty()).stream());
    return (goals.isEmpty() ? own : goals.stream().map(SearchGoal::metric)).distinct().toList();
  }

  List<String> otherMetrics() {
    List<String> main = mainMetrics();
    return new MetricNames(texts, runs).all().stream().filter(it -> !main.contains(it)).toList();
  }

  /** The last values, and the best ones unless they are the same. */
  List<Row> rows(String metric) {
    Optional<SearchGoal> goal = goals.stream().filter(it -> it.metric().equals(metric)).findFirst();
    boolean lower = goal.map(it -> !it.maximize()).orElse(LoggedNames.lowerIsBetter(metric));
    Map<String, Double> last = values(Statistic.LAST, metric);
    if (goal.isEmpty() && !LoggedNames.isQuality(metric)) {
      return List.of(new Row(texts.get("compare.last", metric), last, null));
    }
    Map<String, Double> best = values(lower ? Statistic.MIN : Statistic.MAX, metric);
    Row ofLast = new Row(texts.get("compare.last", metric), last, best(last, lower));
    return best.equals(last)
        ? List.of(ofLast)
        : List.of(ofLast, new Row(texts.get("compare.best", metric), best, best(best, lower)));
  }

  private Map<String, Double> values(Statistic statistic, String metric) {
    Map<String, Double> values = new HashMap<>();
    runs.forEach(
        run -> values.compute(run.runId(), (_, _) -> new Logged(statistic, metric).valueOf(run)));
    return values;
  }

  private static @Nullable Double best(Map<String, Double> values, boolean lower) {
    List<Double> sorted = values.values().stream().filter(Double::isFinite).sorted().toList();
    boolean tie = Set.copyOf(values.values()).size() < 2;
    return sorted.isEmpty() || tie ? null : lower ? sorted.getFirst() : sorted.getLast();
  }

  /** Whether other settings say the same as the command, or as one that Trainyard has found. */
  static boolean repeats(Setting setting, List<Setting> all) {
    List<Setting> named =
        all.stream().filter(it -> it.word().matches("config\\.(?!auto/).*")).toList();
    if (!setting.word().equals("command")) {
      return setting.word().startsWith("config.auto/")
          && named.stream()
              .anyMatch(it ->
                  haveCommonWord(it, setting) && keys(it.values()).equals(keys(setting.values())));
    }
    // A command without the values that have rows of their own.
    Set<List<FieldValue>> remainders = new HashSet<>();
    for (int run = 0; run < setting.values().size(); run++) {
      var words = new ArrayList<>(keys(List.of(setting.values().get(run).split("[ =]"))));
      for (Setting other : named) {
        words.remove(FieldValue.of(other.values().get(run)));
      }
      remainders.add(words);
    }
    return remainders.size() == 1;
  }

  private static boolean haveCommonWord(Setting one, Setting other) {
    return !Collections.disjoint(wordsOf(one), wordsOf(other));
  }

  private static List<String> wordsOf(Setting setting) {
    String name = setting.word().substring(ScriptWork.CONFIG.length());
    return LoggedNames.words(name.replaceAll("\\blr\\b", "learning_rate"));
  }

  private static List<FieldValue> keys(List<String> values) {
    return values.stream().map(FieldValue::of).toList();
  }
}
