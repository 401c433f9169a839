package io.trainyard.contract.search;

import io.trainyard.contract.internal.layers.LayerSettings;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ScriptRunSpec;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.run.TrainingSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a search's trials. They follow from the search alone, so each master submits the
 * same trials, also after a restart.
 */
public final class TrialSettingsGenerator {
  /** If this many draws in a row give no new trial, the space has no more. */
  private static final int MAX_REPEATED_DRAWS = 100_000;

  private static final int LONGEST_NAME = 70;

  private TrialSettingsGenerator() {}

  /**
   * The values of the varied hyperparameters, for each trial in order, without repeats. There are
   * fewer than the search wants if its space does not have more.
   */
  public static List<Map<String, Object>> all(SearchSpec search) {
    Optional<TrainingSpec> training = search.run().asTraining();
    SearchSpace space =
        training
            .map(common -> SearchSpace.parse(search.space(), common.model()))
            .orElseGet(() -> SearchSpace.ofScript(search.space()));
    long seed =
        training
            .map(common -> common.hyperparameters().seed())
            .orElse(Objects.requireNonNullElse(search.seed(), 0L));
    return search.method() == SearchMethod.GRID
        ? grid(space, search.runs())
        : draws(space, search.runs(), seed);
  }

  private static List<Map<String, Object>> draws(SearchSpace space, int count, long seed) {
    Random random = new Random(seed);
    Set<Map<String, Object>> drawn = new LinkedHashSet<>();
    int repeated = 0;
    while (drawn.size() < count && repeated < MAX_REPEATED_DRAWS) {
      Map<String, Object> values = new LinkedHashMap<>();
      space.ranges().forEach((key, range) -> values.put(key, range.at(random.nextDouble())));
      repeated = drawn.add(Collections.unmodifiableMap(values)) ? 0 : repeated + 1;
    }
    return List.copyOf(drawn);
  }

  /** The last hyperparameter changes most often. */
  private static List<Map<String, Object>> grid(SearchSpace space, int count) {
    List<Map<String, Object>> all = List.of(Map.of());
    for (Map.Entry<String, SearchRange> entry : space.ranges().entrySet()) {
      SearchRange range = entry.getValue();
      List<Map<String, Object>> longer = new ArrayList<>();
      for (Map<String, Object> known : all) {
        for (int i = 0; i < range.size() && longer.size() < count; i++) {
          Map<String, Object> values = new LinkedHashMap<>(known);
          values.put(entry.getKey(), range.at((i + 0.5) / range.size()));
          longer.add(Collections.unmodifiableMap(values));
        }
      }
      all = longer;
    }
    return all;
  }

  /**
   * The settings of a trial's run.
   *
   * @param number 1 for the first trial
   * @param values one element of {@link #all}
   */
  public static TrainingSpec run(SearchSpec search, int number, Map<String, Object> values) {
    TrainingSpec common = search.run().training();
    Hyperparameters base = common.hyperparameters();
    Map<String, Object> additional = LayerSettings.merged(base.additional(), values);
    Long epochs = (Long) additional.remove(HyperparameterCatalog.EPOCHS.key());
    Long batchSize = (Long) additional.remove(HyperparameterCatalog.BATCH_SIZE.key());
    Double learningRate = (Double) additional.remove(HyperparameterCatalog.LEARNING_RATE.key());
    Long seed = (Long) additional.remove(HyperparameterCatalog.SEED.key());
    int batch = batchSize == null ? base.batchSize() : batchSize.intValue();
    Integer workers = common.workers();
    return new TaskRequest(
            common.dataset(),
            epochs == null ? base.epochs() : epochs.intValue(),
            batch,
            learningRate == null ? base.learningRate() : learningRate,
            seed == null ? base.seed() : seed,
            workers == null ? null : Math.min(workers, batch),
            nameOf(common.name(), number),
            common.tags(),
            search.priority(),
            additional)
        .toSpec(common.model())
        .derivedFrom(common)
        .withPredict(common.predict());
  }

  /** Like {@link #run}, for a search over a script. */
  public static ScriptRunSpec script(ScriptRunSpec common, int number, Map<String, Object> values) {
    List<String> command = new CommandTemplate(common.script().command()).fill(values);
    return new ScriptRunSpec(
        common.script().withCommand(command),
        nameOf(common.name(), number),
        common.tags(),
        common.submittedBy());
  }

  private static @Nullable String nameOf(@Nullable String search, int number) {
    if (search == null) {
      return null;
    }
    int end = Math.min(LONGEST_NAME, search.length());
    boolean splitsCharacter = Character.isHighSurrogate(search.charAt(end - 1));
    return search.substring(0, splitsCharacter ? end - 1 : end).strip() + " " + number;
  }
}
