package io.trainyard.contract.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The defaults for training on a dataset.
 *
 * @param dataset id of the dataset
 * @param models one entry for each model type; the best one from scratch comes first
 * @param recommended what a run without a model type gets; null from older nodes
 * @param expected null from older nodes
 * @param applicable one entry for each model type and encoder that can train on the dataset, and
 *     one more for each encoder that can be fine-tuned on it; null from older nodes
 * @param rules null from older nodes
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record DatasetDefaultsView(
    String dataset,
    List<ModelDefaultsView> models,
    @Nullable Recommendation recommended,
    @Nullable ExpectedTimes expected,
    @Nullable List<ApplicableSettings> applicable,
    @Nullable Rules rules) {
  public DatasetDefaultsView {
    models = List.copyOf(models);
    applicable = applicable == null ? null : List.copyOf(applicable);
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
