package io.trainyard.engine.kind;

import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.forecast.ForecastTotal;
import io.trainyard.contract.model.PredictedNumber;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.NumberErrors;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.table.cell.DateOrder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Predicts for a kind of data whose predictions depend on a whole table, as forecasts do. Held-out
 * items cannot score such models, so it also assesses them. Its methods block.
 */
public interface WholeTablePredictor {
  /**
   * The result of an assessment.
   *
   * @param preparation the model's preparation with what the assessment has fitted
   * @param errors the metrics that replace those of the test items
   */
  record Assessed(Preparation preparation, Assessment assessment, NumberErrors errors) {}

  /** Receives the predictions for a table. */
  interface PredictionSink {
    /** Returns the order in which the request writes dates. */
    default DateOrder dates() {
      return DateOrder.AS_TRAINED;
    }

    /** Is called once before the first prediction, with notes about the table for the user. */
    void begin(List<String> columns, List<String> notes) throws IOException;

    void add(List<String> cells, PredictedNumber prediction) throws IOException;

    /** Returns whether the request asks for the total of each series instead of its steps. */
    boolean onlyTotals();

    /** Is called after the steps of a series whose values can be added up. */
    void total(ForecastTotal total);
  }

  /** Returns the error for a request for the totals of a model that has none. */
  static TrainyardException withoutTotals() {
    return TrainyardException.of(
        ErrorCode.INVALID_REQUEST, CodedReason.of(ReasonCode.FORECAST_WITHOUT_TOTALS));
  }

  /** Returns roughly how long a pretrained model keeps one thread busy during the assessment. */
  double pretrainedSeconds();

  /** Assesses a model. The check is called between pieces of work, and may throw to stop. */
  Assessed assess(InferenceModel inference, Runnable cancelCheck) throws IOException;

  /**
   * Predicts for a table. An empty file stands for the history that the model contains.
   *
   * @param scratch a folder for temporary files, which the caller deletes
   */
  void predict(InferenceModel inference, DatasetFile table, Path scratch, PredictionSink sink)
      throws IOException;
}
