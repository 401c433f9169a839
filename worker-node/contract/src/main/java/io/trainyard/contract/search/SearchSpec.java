package io.trainyard.contract.search;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.RunSpec;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The complete, validated settings of a search, from which those of each trial follow.
 *
 * @param space the hyperparameters that vary, by key, as in {@link SearchRequest}
 * @param runs number of trials that the search makes at most
 * @param minutes time after which no trial starts; null for no limit
 * @param run what all trials have in common
 * @param datasetId the dataset of all trials; null if the first attempt of each trial looks it up,
 *     because MNIST was not stored yet
 * @param priority priority of the trials in the queue
 * @param goal null unless the trials are scripts
 * @param seed for the draws of a search over a script; the others use that of {@code run}
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SearchSpec(
    SearchMethod method,
    Map<String, String> space,
    int runs,
    @Nullable Integer minutes,
    RunSpec run,
    @Nullable String datasetId,
    int priority,
    @Nullable SearchGoal goal,
    @Nullable Long seed) {
  public SearchSpec {
    space = Collections.unmodifiableMap(new LinkedHashMap<>(space));
  }

  /** The highest learning rate of a trial. */
  public double highestLearningRate() {
    SearchRange varied =
        SearchSpace.parse(space, run.training().model())
            .ranges()
            .get(HyperparameterCatalog.LEARNING_RATE.key());
    return varied == null ? run.training().hyperparameters().learningRate() : varied.highest();
  }

  public SearchSpec withName(String name) {
    return new SearchSpec(
        method, space, runs, minutes, run.withName(name), datasetId, priority, goal, seed);
  }
}
