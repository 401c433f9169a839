package io.trainyard.contract.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.dataset.SeriesPreparation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a model needs for a prediction.
 *
 * @param runId the run that trained the model
 * @param labels the names of the classes
 * @param itemShape shape of an item
 * @param preparation how an item is made from a row or a picture; null if the model takes only the
 *     numbers of an item, or recordings
 * @param series how an item is made from a recording. Released clients could not read it as the
 *     preparation
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ModelInputs(
    String runId,
    List<String> labels,
    List<Integer> itemShape,
    @Nullable Preparation preparation,
    @Nullable SeriesPreparation series) {
  public ModelInputs {
    labels = List.copyOf(labels);
    itemShape = List.copyOf(itemShape);
  }

  /** Puts the preparation into the field for its kind. */
  public ModelInputs(
      String runId,
      List<String> labels,
      List<Integer> itemShape,
      @Nullable Preparation preparation) {
    this(
        runId,
        labels,
        itemShape,
        preparation instanceof SeriesPreparation ? null : preparation,
        preparation instanceof SeriesPreparation recordings ? recordings : null);
  }

  /** The preparation of any kind. */
  public @Nullable Preparation anyPreparation() {
    return series == null ? preparation : series;
  }
}
