package io.trainyard.contract.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.forecast.ForecastTotal;
import io.trainyard.contract.model.Prediction.Stage;
import io.trainyard.contract.run.ModelType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A model's predictions for several items. The fields about the model are those of {@link
 * Prediction}.
 *
 * @param predictions one for each item, in the order of the request
 * @param notes what a person should know about the input, one sentence each, such as columns that
 *     were missing
 * @param milliseconds time the master took for all items
 * @param loaded whether the model was already in the master's memory
 * @param totals of a forecast whose values add up, one for each series
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PredictionList(
    List<ItemPrediction> predictions,
    List<String> notes,
    String runId,
    @Nullable String runName,
    ModelType model,
    Stage stage,
    String blobId,
    int epoch,
    long iteration,
    double milliseconds,
    boolean loaded,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ForecastTotal> totals) {
  /** With more items, a request must ask for an answer in CSV. */
  public static final int MAX_PREDICTIONS = 100_000;

  /** The header of an answer in CSV that holds this record as JSON, without predictions. */
  public static final String HEADER = "Trainyard-Predictions";

  /** A header has little room, so it has only the first totals. */
  public static final int TOTALS_IN_HEADER = 10;

  public PredictionList {
    predictions = List.copyOf(predictions);
    notes = List.copyOf(notes);
    totals = totals == null ? List.of() : List.copyOf(totals);
  }

  public PredictionList withTotals(List<ForecastTotal> sums) {
    return new PredictionList(
        predictions,
        notes,
        runId,
        runName,
        model,
        stage,
        blobId,
        epoch,
        iteration,
        milliseconds,
        loaded,
        sums);
  }

  /**
   * The prediction for one item in the form of a single one.
   *
   * @param index the item's position in the list
   */
  public Prediction single(int index) {
    ItemPrediction item = predictions.get(index);
    return new Prediction(
        runId,
        runName,
        model,
        stage,
        blobId,
        epoch,
        iteration,
        item.classes(),
        item.picture(),
        milliseconds / predictions.size(),
        loaded || index > 0,
        item.notes(),
        item.number(),
        item.unfamiliar(),
        item.unfamiliarCells(),
        item.tags(),
        item.objects());
  }
}
