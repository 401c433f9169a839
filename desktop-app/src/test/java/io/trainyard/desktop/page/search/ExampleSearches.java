package io.trainyard.desktop.page.search;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.search.SearchMethod;
import io.trainyard.contract.search.SearchState;
import io.trainyard.contract.search.SearchView;
import io.trainyard.contract.search.TrialView;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/** Searches for tests. */
final class ExampleSearches {
  static final Instant NOW = Instant.parse("2026-03-02T10:15:30Z");

  private static final Map<String, String> SPACE = new LinkedHashMap<>();

  static {
    SPACE.put("learning-rate", "0.0001..0.01");
    SPACE.put("dropout", "0,0.2,0.5");
    SPACE.put("units", "64/128/256,128");
    SPACE.put("optimizer", "adam,sgd");
  }

  private ExampleSearches() {}

  /** A search with these trials; the best one is found by its validation accuracy. */
  static SearchView search(String name, SearchState state, int runs, List<TrialView> trials) {
    Optional<TrialView> best =
        trials.stream()
            .filter(trial -> trial.validationAccuracy() != null)
            .min(Comparator.comparing(TrialView::validationScore, Score.BEST_FIRST));
    boolean finished = state == SearchState.FINISHED;
    String bestRunId = best.map(TrialView::runId).orElse(null);
    return new SearchView(
        "id-" + name,
        name,
        state,
        "Tries " + runs + " combinations and stops the worse ones early.",
        ModelType.CNN,
        "flowers",
        SearchMethod.ASHA,
        SPACE,
        runs,
        null,
        27,
        NOW.minus(Duration.ofMinutes(42)),
        finished || state == SearchState.CANCELLED ? NOW.minusSeconds(95) : null,
        trials.size(),
        (int) trials.stream().filter(trial -> trial.state().isTerminal()).count(),
        trials.stream().mapToLong(TrialView::epochs).sum(),
        Duration.ofMinutes(42).toSeconds(),
        bestRunId,
        best.map(TrialView::validationAccuracy).orElse(null),
        finished ? name + "-best" : null,
        finished
            ? "trainyard train cnn --dataset flowers --epochs 27 --learning-rate 0.00123"
                + " --dropout 0.2 --units 256,128 --seed 42 --workers 1"
            : null,
        trials,
        null,
        null,
        null,
        List.of(),
        null,
        List.of(),
        null,
        null,
        null,
        null,
        null,
        null);
  }

  /** Trials of ASHA: most end early, the last two are still without a result. */
  static List<TrialView> trials(int count) {
    Random random = new Random(7);
    List<TrialView> trials = new ArrayList<>();
    for (int number = 1; number <= count; number++) {
      trials.add(trial(number, random, number > count - 2));
    }
    return trials;
  }

  private static TrialView trial(int number, Random random, boolean fresh) {
    double rate = Math.round(Math.pow(10, -4 + 2 * random.nextDouble()) * 1e6) / 1e6;
    double dropout = List.of(0.0, 0.2, 0.5).get(random.nextInt(3));
    List<Integer> units =
        List.of(List.of(64), List.of(128), List.of(256, 128)).get(random.nextInt(3));
    String optimizer = random.nextInt(3) == 0 ? "sgd" : "adam";
    double miss = Math.abs(Math.log10(rate) + 2.9) * 0.05 + Math.abs(dropout - 0.2) * 0.06;
    double accuracy =
        rate > 0.007
            ? 0.2
            : 0.94 - miss - (optimizer.equals("sgd") ? 0.03 : 0) + random.nextDouble() * 0.01;
    int epochs = accuracy > 0.9 ? 27 : accuracy > 0.87 ? 9 : 3;
    Map<String, Object> settings = new LinkedHashMap<>();
    settings.put("learningRate", rate);
    settings.put("dropout", dropout);
    settings.put("units", units);
    settings.put("optimizer", optimizer);
    if (fresh) {
      return trial(number, RunState.RUNNING, "is learning on worker-1", settings, 0, null);
    }
    return epochs == 27
        ? trial(number, RunState.SUCCEEDED, "has learned all epochs", settings, epochs, accuracy)
        : stopped(number, settings, epochs, accuracy);
  }

  private static TrialView stopped(
      int number, Map<String, Object> settings, int epochs, double accuracy) {
    return new TrialView(
        number,
        "run-" + number,
        RunState.CANCELLED,
        "is not among the best third",
        settings,
        epochs,
        accuracy,
        null,
        CodedReason.of(ReasonCode.WORSE_TRIAL, 100 * accuracy, epochs),
        null,
        null,
        null);
  }

  static TrialView trial(
      int number,
      RunState state,
      String reason,
      Map<String, Object> settings,
      int epochs,
      @Nullable Double accuracy) {
    Double test = state == RunState.SUCCEEDED ? accuracy : null;
    return new TrialView(
        number,
        "run-" + number,
        state,
        reason,
        settings,
        epochs,
        accuracy,
        test,
        null,
        null,
        null,
        null);
  }
}
