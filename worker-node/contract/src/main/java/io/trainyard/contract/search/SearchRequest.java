package io.trainyard.contract.search;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.layers.LayerSettings;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.ScriptRunSpec;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.contract.script.ScriptSpec;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Asks for a search.
 *
 * @param model a {@link ModelType}, in upper or lower case, or {@value ModelType#AUTO}
 * @param space the hyperparameters to vary: by key, a range such as {@code 0.0001..0.01} or options
 *     such as {@code 0,0.2,0.5}; options that are lists or layers are separated by a slash, such as
 *     {@code 64,32/128}
 * @param runs number of trials, 1 to 1000; default 20, or all combinations of a grid
 * @param minutes time since the start of the first trial after which no other starts and running
 *     ones finish their current epoch, 1 to 100,000; pauses do not count; default unlimited
 * @param method default ASHA
 * @param run what all trials have in common: dataset, name, tags and hyperparameters. Its seed also
 *     determines which trials the search makes. By default, a trial has at least 9 epochs, 1 worker
 *     and priority -100
 * @param script for a search over the arguments of a script, which has no model and no run
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SearchRequest(
    @Nullable String model,
    Map<String, String> space,
    @Nullable Integer runs,
    @Nullable Integer minutes,
    @Nullable SearchMethod method,
    @Nullable TaskRequest run,
    @Nullable ScriptSearch script) {
  public static final int MAX_RUNS = 1000;
  public static final int MAX_MINUTES = 100_000;
  public static final int DEFAULT_RUNS = 20;

  /** With fewer epochs, ASHA could not stop a trial early enough to save much. */
  public static final int MIN_DEFAULT_EPOCHS = 9;

  /** The lowest one, so that users' runs start first. */
  public static final int DEFAULT_PRIORITY = -100;

  public SearchRequest {
    space = space == null ? Map.of() : Collections.unmodifiableMap(new LinkedHashMap<>(space));
  }

  public static SearchRequest ofScript(
      ScriptSearch script,
      Map<String, String> space,
      @Nullable Integer runs,
      @Nullable Integer minutes,
      @Nullable SearchMethod method) {
    return new SearchRequest(null, space, runs, minutes, method, null, script);
  }

  /** Throws what the master would, so that nobody sends a folder for a search that is refused. */
  public SearchSpec checkedScript() {
    ScriptSpec spec = Objects.requireNonNull(script).script().script();
    return toScriptSpec(new ScriptRunSpec(spec, null, List.of(), null));
  }

  /**
   * Checks a search over a script and the command of each trial, and fills in the defaults.
   *
   * @param common the script as it is to run
   */
  public SearchSpec toScriptSpec(ScriptRunSpec common) {
    if (script == null || model != null || run != null) {
      throw invalid("script", "A search has either a script, or a model and a run.");
    }
    SearchSpace parsed = SearchSpace.ofScript(space);
    SearchMethod chosen = checkedMethod(parsed);
    int count = countRuns(chosen, parsed.combinations());
    var spec =
        new SearchSpec(
            chosen,
            space,
            count,
            minutes,
            common,
            null,
            DEFAULT_PRIORITY,
            script.goal(),
            script.seed());
    var template = new CommandTemplate(common.script().command());
    List<Map<String, Object>> trials = TrialSettingsGenerator.all(spec);
    if (trials.size() < count) {
      throw invalid("runs", ReasonCode.SEARCH_TOO_SMALL, trials.size(), count);
    }
    for (Map<String, Object> values : trials) {
      template.check(values);
      // The values can make the command too long.
      var _ = common.script().withCommand(template.fill(values));
    }
    return spec;
  }

  /** The requested model type. Throws UNKNOWN_MODEL_TYPE. */
  public ModelType modelType() {
    try {
      return ModelType.parse(model == null ? "" : model);
    } catch (TrainyardException e) {
      throw TrainyardException.ofField(e.code(), "model", e.problem().detail());
    }
  }

  /** Returns whether the master is to choose the model type. */
  public boolean leavesModelOpen() {
    return ModelType.AUTO.equalsIgnoreCase(model);
  }

  /** What all trials have in common, as far as the request says. */
  public TaskRequest common() {
    return run == null ? TaskRequest.DEFAULTS : run;
  }

  /** The id or name of the dataset. */
  public String dataset() {
    return run == null || run.dataset() == null ? TaskRequest.DEFAULT_DATASET : run.dataset();
  }

  /**
   * Checks the request and fills in the defaults. Throws a problem that names an invalid field.
   *
   * @param known the dataset; null for MNIST if it is not stored yet
   */
  public SearchSpec toSpec(@Nullable DatasetView known) {
    return known == null
        ? toSpec(common().toSpec(modelType()), null)
        : toSpec(common().toSpec(modelType(), known), known.id());
  }

  /**
   * Like {@link #toSpec(DatasetView)}, with a model type and defaults that the caller has chosen.
   *
   * @param single the settings that a single run would get from {@link #common}
   */
  public SearchSpec toSpec(TrainingSpec single, @Nullable String datasetId) {
    SearchSpace parsed = SearchSpace.parse(space, single.model());
    SearchMethod chosen = checkedMethod(parsed);
    TaskRequest common = common();
    Map<String, Object> given = new LinkedHashMap<>(common.additional());
    given.putAll(parsed.ranges());
    LayerSettings.requireOneWay(given);
    return new SearchSpec(
        chosen,
        space,
        countRuns(chosen, parsed.combinations()),
        minutes,
        commonSettings(common, single),
        datasetId,
        common.priority() == null ? DEFAULT_PRIORITY : common.priority(),
        null,
        null);
  }

  /** The highest learning rate of a trial. Throws the same problems as {@link #toSpec}. */
  public double highestLearningRate() {
    return toSpec(null).highestLearningRate();
  }

  private static TrainingSpec commonSettings(TaskRequest common, TrainingSpec spec) {
    Hyperparameters settings = spec.hyperparameters();
    int epochs = Math.max(settings.epochs(), MIN_DEFAULT_EPOCHS);
    return spec.withHyperparameters(
            common.epochs() == null ? settings.withEpochs(epochs) : settings)
        .withWorkers(spec.workers() == null ? 1 : spec.workers());
  }

  private SearchMethod checkedMethod(SearchSpace space) {
    SearchMethod chosen = method == null ? SearchMethod.ASHA : method;
    String epochs = HyperparameterCatalog.EPOCHS.key();
    if (script == null && chosen == SearchMethod.ASHA && space.ranges().containsKey(epochs)) {
      throw invalid(epochs, ReasonCode.ASHA_SETS_EPOCHS);
    }
    space
        .ranges()
        .forEach((key, range) -> {
          if (chosen == SearchMethod.GRID && !(range instanceof SearchRange.Options)) {
            throw invalid(key, "A grid needs options for " + key + ", such as a,b,c.")
                .withReason(ReasonCode.SETTING_WITHOUT_RANGE, key);
          }
        });
    if (minutes != null) {
      checkRange("minutes", minutes, MAX_MINUTES);
    }
    return chosen;
  }

  private int countRuns(SearchMethod chosen, double combinations) {
    boolean grid = chosen == SearchMethod.GRID;
    if (runs == null) {
      double usual = grid ? combinations : Math.min(DEFAULT_RUNS, combinations);
      if (usual > MAX_RUNS) {
        throw invalid("space", ReasonCode.GRID_TOO_LARGE, MAX_RUNS);
      }
      return (int) usual;
    }
    checkRange("runs", runs, MAX_RUNS);
    if (runs > combinations || (grid && runs < combinations)) {
      ReasonCode why =
          runs > combinations ? ReasonCode.SEARCH_TOO_SMALL : ReasonCode.GRID_INCOMPLETE;
      throw invalid("runs", why, (long) combinations, runs);
    }
    return runs;
  }

  private static void checkRange(String field, int value, int most) {
    if (value < 1 || value > most) {
      throw invalid(
          field, field + " must be a whole number from 1 to " + most + ", not " + value + ".");
    }
  }

  static TrainyardException invalid(String field, ReasonCode code, Object... values) {
    return TrainyardException.ofField(
        ErrorCode.INVALID_REQUEST, field, CodedReason.of(code, values));
  }

  static TrainyardException invalid(String field, String detail) {
    return TrainyardException.ofField(ErrorCode.INVALID_REQUEST, field, detail);
  }
}
