package io.trainyard.contract.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.dataset.Preparation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a model needs for a prediction.
 *
 * @param runId the run that trained the model
 * @param labels the names of the classes
 * @param itemShape shape of an item
 * @param preparation how an item is made from a row or a file; null if the model takes only the
 *     numbers of an item
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ModelInputs(
    String runId, List<String> labels, List<Integer> itemShape, @Nullable Preparation preparation) {
  public ModelInputs {
    labels = List.copyOf(labels);
    itemShape = List.copyOf(itemShape);
  }
}
