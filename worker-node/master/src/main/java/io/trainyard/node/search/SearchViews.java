package io.trainyard.node.search;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.Ranking;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.script.ScriptSpec;
import io.trainyard.contract.search.SearchSpec;
import io.trainyard.contract.search.SearchState;
import io.trainyard.contract.search.SearchView;
import io.trainyard.contract.search.TrialView;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunPhase;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.run.Search;
import io.trainyard.node.run.SearchTrial;
import io.trainyard.node.run.StateExplanation;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Converts searches to the views that REST returns. */
public final class SearchViews {

  private SearchViews() {}

  public static SearchView summary(
      Search search,
      RunRegistry registry,
      BiFunction<Run, RunRegistry, StateExplanation> reasons,
      Instant now) {
    return view(search, registry, List.of(), reasons, now);
  }

  /**
   * Returns the view with all trials whose runs were not removed.
   *
   * @param reasons why a run is in its state, as users see it
   */
  public static SearchView full(
      Search search,
      RunRegistry registry,
      BiFunction<Run, RunRegistry, StateExplanation> reasons,
      Instant now) {
    List<TrialView> trials = new ArrayList<>();
    for (int i = 0; i < search.trials().size(); i++) {
      SearchTrial trial = search.trials().get(i);
      int number = i + 1;
      registry
          .find(trial.runId())
          .ifPresent(
              run -> trials.add(trial(search, number, trial, run, reasons.apply(run, registry))));
    }
    return view(search, registry, trials, reasons, now);
  }

  private static SearchView view(
      Search search,
      RunRegistry registry,
      List<TrialView> trials,
      BiFunction<Run, RunRegistry, StateExplanation> reasons,
      Instant now) {
    SearchSpec spec = search.spec();
    Optional<TrainingSpec> training = spec.run().asTraining();
    Optional<ScriptTrials> scripts =
        Optional.of(new ScriptTrials(registry, search)).filter(_ -> search.isScript());
    Optional<BestTrial> best = training.flatMap(_ -> BestTrial.soFar(search, registry));
    Optional<SearchTrial> bestScript = scripts.flatMap(ScriptTrials::best);
    Optional<Run> bestRun =
        best.map(BestTrial::run)
            .or(() -> bestScript.flatMap(trial -> registry.find(trial.runId())));
    Optional<StateExplanation> obstacle =
        scripts.flatMap(
            all -> all.reasonToGiveUp().or(() -> waitReason(search, registry, reasons)));
    Search.End end = search.end();
    return new SearchView(
        search.id(),
        spec.run().name(),
        state(search),
        obstacle.map(StateExplanation::sentence).orElseGet(() -> reason(search, registry)),
        training.map(TrainingSpec::model).orElse(null),
        training.map(TrainingSpec::dataset).orElse(""),
        spec.method(),
        spec.space(),
        spec.runs(),
        spec.minutes(),
        scripts.map(ScriptTrials::values).orElseGet(() -> mostEpochs(search)),
        search.submittedAt(),
        end == null ? null : end.at(),
        search.trials().size(),
        search.trials().size() - active(search, registry).size(),
        search.trials().stream()
            .mapToLong(trial -> epochs(trial, registry.find(trial.runId())))
            .sum(),
        activeTime(search, end == null ? now : end.at()).toSeconds(),
        bestRun.map(Run::id).orElse(null),
        best.map(BestTrial::score).map(Score::accuracyOf).orElse(null),
        label(search, registry),
        bestRun.map(run -> RepeatCommand.of(run, search)).orElse(null),
        trials,
        training.map(_ -> commonEncoder(spec)).orElse(null),
        training.map(TrainingSpec::choice).orElse(null),
        best.map(BestTrial::score).map(Score::errorOf).orElse(null),
        best.map(trial -> withinNoise(trial.run(), trials, registry)).orElse(List.of()),
        training.map(TrainingSpec::predict).orElse(null),
        new FinalRuns(registry, search).runs().stream().map(Run::id).toList(),
        end == null ? null : end.event().conclusion(),
        spec.run().submittedBy(),
        spec.run().asScript().map(ScriptSpec::masked).orElse(null),
        spec.goal(),
        bestScript.flatMap(ScriptTrials::value).orElse(null),
        obstacle.map(StateExplanation::coded).orElse(null));
  }

  /** The reason of a queued trial, such as a missing permission, if no other is active. */
  private static Optional<StateExplanation> waitReason(
      Search search, RunRegistry registry, BiFunction<Run, RunRegistry, StateExplanation> reasons) {
    List<Run> active = active(search, registry);
    return active.stream()
        .filter(run -> active.size() == 1 && run.state() == RunState.QUEUED)
        .filter(_ -> search.phase() == Search.Phase.RUNNING)
        .map(run -> reasons.apply(run, registry))
        .findFirst();
  }

  private static List<Integer> withinNoise(Run best, List<TrialView> trials, RunRegistry registry) {
    return trials.stream()
        .filter(trial ->
            registry
                .find(trial.runId())
                .flatMap(other -> rank(best, other))
                .filter(ranking -> !ranking.withinNoise().isEmpty())
                .isPresent())
        .map(TrialView::number)
        .toList();
  }

  /** Returns empty unless these are two runs that have succeeded. In a tie, the first wins. */
  static Optional<Ranking> rank(Run first, Run second) {
    Map<String, RunResult> results = new LinkedHashMap<>();
    for (Run run : List.of(first, second)) {
      Optional.ofNullable(run.shownResult()).ifPresent(result -> results.put(run.id(), result));
    }
    return Ranking.of(results);
  }

  private static @Nullable String commonEncoder(SearchSpec spec) {
    boolean varied =
        spec.space().keySet().stream()
            .anyMatch(HyperparameterCatalog.ENCODER.key()::equalsIgnoreCase);
    return varied
        ? null
        : Encoder.of(spec.run().training().hyperparameters()).map(Encoder::key).orElse(null);
  }

  private static Duration activeTime(Search search, Instant until) {
    return search.trials().isEmpty() ? Duration.ZERO : search.activeTime().until(until);
  }

  /** Returns the label of the best model, unless another model has got it since. */
  private static @Nullable String label(Search search, RunRegistry registry) {
    Search.End end = search.end();
    String label = end == null ? null : end.event().label();
    return end != null
            && label != null
            && Objects.equals(registry.labels().get(label), end.event().bestRunId())
        ? label
        : null;
  }

  private static SearchState state(Search search) {
    return switch (search.phase()) {
      case CANCELLED -> SearchState.CANCELLED;
      case RUNNING, FINISHING, PAUSED ->
          search.end() != null
              ? SearchState.FINISHED
              : search.phase() == Search.Phase.PAUSED ? SearchState.PAUSED : SearchState.RUNNING;
    };
  }

  private static int mostEpochs(Search search) {
    String key = HyperparameterCatalog.EPOCHS.key();
    int common = search.spec().run().training().hyperparameters().epochs();
    return search.settings().stream()
        .mapToInt(values -> ((Number) values.getOrDefault(key, common)).intValue())
        .max()
        .orElse(common);
  }

  private static int epochs(SearchTrial trial, Optional<Run> run) {
    return Math.max(trial.lastEpoch(), run.map(Run::result).map(RunResult::epochs).orElse(0));
  }

  private static TrialView trial(
      Search search, int number, SearchTrial trial, Run run, StateExplanation ofRun) {
    StateExplanation reason =
        run.resumed() == null ? ofRun : StateExplanation.of(ReasonCode.TRIAL_RESUMED);
    RunResult result = run.result();
    return new TrialView(
        number,
        run.id(),
        run.state(),
        reason.sentence(),
        run.isScript() ? numbers(search.settings().get(number - 1)) : varied(search, run),
        epochs(trial, Optional.of(run)),
        BestTrial.score(run, trial).map(Score::accuracyOf).orElse(null),
        result == null ? null : Score.accuracyOf(result.testScore()),
        reason.coded(),
        BestTrial.score(run, trial).map(Score::errorOf).orElse(null),
        result == null ? null : Score.errorOf(result.testScore()),
        run.isScript() ? ScriptTrials.value(trial).orElse(null) : null);
  }

  /** Options are texts, but those that are written as plain numbers should sort and plot so. */
  private static Map<String, Object> numbers(Map<String, Object> settings) {
    Map<String, Object> values = new LinkedHashMap<>(settings);
    values.replaceAll((_, value) ->
        switch (value) {
          case String text when text.matches("0|-?[1-9]\\d{0,14}") -> Long.valueOf(text);
          case String text when text.matches("-?\\d{1,15}(\\.\\d+|(\\.\\d+)?e-?\\d\\d?)") ->
              Double.valueOf(text);
          default -> value;
        });
    return values;
  }

  /** Returns the values that the run was submitted with, for the keys that the search varies. */
  private static Map<String, Object> varied(Search search, Run run) {
    Map<String, Object> values = new LinkedHashMap<>();
    for (String name : search.spec().space().keySet()) {
      HyperparameterDefinition<?> known = HyperparameterCatalog.find(name).orElseThrow();
      Hyperparameters settings = run.training().hyperparameters();
      values.put(known.key(), settings.get(known, run.training().model()));
    }
    return values;
  }

  /** Explains the state of a search in a sentence for users. */
  private static String reason(Search search, RunRegistry registry) {
    int submitted = search.trials().size();
    int active = active(search, registry).size();
    boolean inFinal =
        new FinalRuns(registry, search).runs().stream().anyMatch(run -> !run.hasEnded());
    if (inFinal
        && (search.phase() == Search.Phase.RUNNING || search.phase() == Search.Phase.FINISHING)) {
      return "the trials have ended; the best one competes with the default run";
    }
    if (search.end() != null || (active == 0 && !search.hasNextTrial() && !inFinal)) {
      return search.phase() == Search.Phase.CANCELLED
          ? "was cancelled after " + count(submitted)
          : submitted == search.settings().size()
              ? (submitted == 1 ? "the trial has ended" : "all " + submitted + " trials have ended")
              : "the time was used up after " + count(submitted);
    }
    return switch (search.phase()) {
      case PAUSED -> "is paused until somebody resumes it";
      case CANCELLED -> "is being cancelled";
      case FINISHING ->
          "the time is used up; the last trials "
              + (search.isScript() ? "run to their end" : "finish their current epoch");
      case RUNNING -> running(search, registry, submitted - active);
    };
  }

  private static String running(Search search, RunRegistry registry, int ended) {
    List<Run> trials = active(search, registry);
    long learning =
        trials.stream()
            .filter(run ->
                run.phase() instanceof RunPhase.Owned || run.phase() instanceof RunPhase.Open)
            .count();
    String progress =
        ended
            + " of "
            + count(search.settings().size())
            + (ended == 1 ? " has ended" : " have ended");
    return learning == 0
        ? progress + "; waits for a worker that is free and helps no other run"
        : progress + ", " + learning + (learning == 1 ? " is" : " are") + " active";
  }

  private static String count(int trials) {
    return trials + (trials == 1 ? " trial" : " trials");
  }

  private static List<Run> active(Search search, RunRegistry registry) {
    // A script can be resumed after its search has ended.
    return registry
        .trialRuns(search)
        .filter(run -> search.end() == null && !run.hasEnded())
        .toList();
  }
}
