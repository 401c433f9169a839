package io.trainyard.client.compare;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.client.RunsClient;
import io.trainyard.contract.run.Ranking;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.script.ScriptSummary;
import io.trainyard.contract.telemetry.RunSeries;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * A comparison of 2 to 50 runs.
 *
 * @param outcomes one outcome for each run, in the requested order
 * @param differing only the settings in which the runs differ
 * @param rankings one for each dataset on which at least two of the runs have succeeded
 * @param latest the last values of scripts, by the name of the metric and then by run id
 */
public record Comparison(
    List<Outcome> outcomes,
    List<Setting> differing,
    List<Ranking> rankings,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Map<String, Double>> latest) {
  public static final int MIN_RUNS = 2;
  public static final int MAX_RUNS = 50;

  /** This is enough, because any selection has the last, the lowest and the highest values. */
  private static final int METRIC_POINTS = 10;

  public Comparison {
    outcomes = List.copyOf(outcomes);
    differing = List.copyOf(differing);
    rankings = List.copyOf(rankings);
    latest = latest == null ? Map.of() : Collections.unmodifiableMap(new LinkedHashMap<>(latest));
  }

  /** Returns whether a ranking uses the test items, because the estimates are of other items. */
  public boolean replacesEstimates(Ranking ranking) {
    return outcomes.stream()
        .anyMatch(run ->
            ranking
                .find(run.runId())
                .filter(place ->
                    run.estimate() == null
                        || !place.estimate().equals(run.estimate().byNewestLabels()))
                .isPresent());
  }

  /** Returns whether this number of runs can be compared. */
  public static boolean allows(int runs) {
    return runs >= MIN_RUNS && runs <= MAX_RUNS;
  }

  /** Reads and compares the runs. Blocking; failures are TrainyardExceptions. */
  public static Comparison of(RunsClient runs, List<String> ids) {
    return of(runs, ids, Setting.Key.MODEL::of);
  }

  /** The same, with other names for the models than those of the JSON. */
  public static Comparison of(RunsClient runs, List<String> ids, Function<RunView, String> models) {
    return of(ids.stream().map(runs::find).toList(), run -> series(runs, run), models);
  }

  /** Reads as much of the curves of a run as a comparison needs. */
  public static RunSeries series(RunsClient runs, RunView run) {
    return runs.series(run.runId(), METRIC_POINTS);
  }

  /** Compares runs that have been read. */
  public static Comparison of(
      List<RunView> views, Function<RunView, RunSeries> series, Function<RunView, String> models) {
    List<Outcome> outcomes = views.stream().map(run -> Outcome.of(run, series.apply(run))).toList();
    return new Comparison(outcomes, Setting.differing(views, models), rank(views), latest(views));
  }

  private static Map<String, Map<String, Double>> latest(List<RunView> runs) {
    Map<String, Map<String, Double>> byName = new LinkedHashMap<>();
    for (RunView run : runs) {
      ScriptSummary summary = run.script() == null ? ScriptSummary.NONE : run.script().summary();
      summary
          .latest()
          .forEach((name, value) ->
              byName.computeIfAbsent(name, any -> new LinkedHashMap<>()).put(run.runId(), value));
    }
    return byName;
  }

  private static List<Ranking> rank(List<RunView> runs) {
    Map<String, Map<String, RunResult>> byDataset = new LinkedHashMap<>();
    for (RunView run : runs) {
      if (run.result() != null) {
        byDataset
            .computeIfAbsent(String.valueOf(run.datasetId()), id -> new LinkedHashMap<>())
            .put(run.runId(), run.result());
      }
    }
    return byDataset.values().stream().flatMap(results -> Ranking.of(results).stream()).toList();
  }
}
