package io.trainyard.contract.search;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.TrainingSpec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How a search competes with the default run after its trials.
 *
 * @param defaultRun what a request with only the dataset gets
 * @param additions keys of the hyperparameters, such as the folds, that the best trial takes from
 *     the default run to become the winner; null if the search trains neither of the two
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SearchFinal(TrainingSpec defaultRun, @Nullable List<String> additions) {
  /** The settings of the best trial, trained as the default run is. */
  public TrainingSpec winner(Hyperparameters best) {
    Map<String, Object> all = new HashMap<>(best.additional());
    Map<String, Object> usual = new HashMap<>(defaultRun.hyperparameters().additional());
    usual.keySet().retainAll(additions == null ? List.of() : additions);
    all.putAll(usual);
    var settings =
        new Hyperparameters(best.epochs(), best.batchSize(), best.learningRate(), best.seed(), all);
    return TrainingSpec.of(defaultRun.model(), defaultRun.dataset(), settings, null, List.of())
        .derivedFrom(defaultRun)
        .withPredict(defaultRun.predict());
  }
}
