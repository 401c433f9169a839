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
 * For a kind of data whose answers rest on a whole table, and not on one item each. Held-out items
 * cannot judge its models, so it does that itself. Blocking.
 */
public interface WholeTablePredictor {
  /**
   * The model's preparation with what its judgement has added. The errors replace those of its test
   * items.
   */
  record Assessed(Preparation preparation, Assessment assessment, NumberErrors errors) {}

  /** Receives the answers for a table. */
  interface PredictionSink {
    /** How the asker writes dates. */
    default DateOrder dates() {
      return DateOrder.AS_TRAINED;
    }

    /** Called once, before the first answer, with what a person should know about the table. */
    void begin(List<String> columns, List<String> notes) throws IOException;

    void add(List<String> cells, PredictedNumber prediction) throws IOException;

    /** Whether the answers are to be the totals of the series, in place of their steps. */
    boolean onlyTotals();

    /** Follows the steps of a series whose values add up. */
    void total(ForecastTotal total);
  }

  /** For a request for the totals of a model that has none. */
  static TrainyardException withoutTotals() {
    return TrainyardException.of(
        ErrorCode.INVALID_REQUEST, CodedReason.of(ReasonCode.FORECAST_WITHOUT_TOTALS));
  }

  /** Roughly how long a pretrained encoder keeps one thread busy in the judgement. */
  double pretrainedSeconds();

  /** The step is called between pieces of work; it may throw to stop. */
  Assessed assess(InferenceModel inference, Runnable cancelCheck) throws IOException;

  /**
   * Answers a table; an empty file stands for the data that the model contains.
   *
   * @param scratch a folder for temporary files, which the caller deletes
   */
  void predict(InferenceModel inference, DatasetFile table, Path scratch, PredictionSink sink)
      throws IOException;
}
