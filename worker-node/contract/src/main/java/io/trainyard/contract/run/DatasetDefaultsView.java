package io.trainyard.contract.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * The defaults for training on a dataset.
 *
 * @param dataset id of the dataset
 * @param models one entry for each model type; the best one from scratch comes first
 * @param recommended what a run without a model type gets
 * @param applicable one entry for each model type and encoder that can train on the dataset, and
 *     one more for each encoder that can be fine-tuned on it
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record DatasetDefaultsView(
    String dataset,
    List<ModelDefaultsView> models,
    Recommendation recommended,
    ExpectedTimes expected,
    List<ApplicableSettings> applicable,
    Rules rules) {
  public DatasetDefaultsView {
    models = List.copyOf(models);
    applicable = List.copyOf(applicable);
  }

  /**
   * How the master completes a request.
   *
   * @param dependent the keys of the additional hyperparameters whose defaults follow from other
   *     settings, as the epochs, the batch size and the learning rate do. A preview of a request
   *     without them has their values
   */
  public record Rules(List<String> dependent) {
    public Rules {
      dependent = List.copyOf(dependent);
    }
  }
}
