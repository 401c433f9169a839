package io.trainyard.contract.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.dataset.SeriesPreparation;
import io.trainyard.contract.internal.compat.ReleasedForm;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a model needs for a prediction.
 *
 * @param runId the run that trained the model
 * @param labels the names of the classes
 * @param itemShape shape of an item
 * @param preparation how an item is made from a row or a picture; null if the model takes only the
 *     numbers of an item, or another kind of data
 * @param series how an item is made from a recording. Released clients could not read it as the
 *     preparation
 * @param other the preparation of any later kind, which released clients ignore here. A client that
 *     does not know its type reads null
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ModelInputs(
    String runId,
    List<String> labels,
    List<Integer> itemShape,
    @Nullable Preparation preparation,
    @Nullable SeriesPreparation series,
    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type", defaultImpl = Void.class)
        @Nullable Preparation other) {
  public ModelInputs {
    labels = List.copyOf(labels);
    itemShape = List.copyOf(itemShape);
  }

  /** Puts the preparation into the field for its kind. */
  public static ModelInputs of(
      String runId,
      List<String> labels,
      List<Integer> itemShape,
      @Nullable Preparation preparation) {
    return new ModelInputs(
        runId,
        labels,
        itemShape,
        ReleasedForm.Inputs.of(preparation).preparation(),
        ReleasedForm.Inputs.of(preparation).series(),
        ReleasedForm.Inputs.of(preparation).other());
  }

  /** The preparation of any kind. */
  public @Nullable Preparation anyPreparation() {
    return new ReleasedForm.Inputs(preparation, series, other).any();
  }
}
