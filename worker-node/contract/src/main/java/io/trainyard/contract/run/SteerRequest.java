package io.trainyard.contract.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Changes hyperparameters of a run while it trains. At least one must be given. Values are
 * absolute, so sending the request twice has the same effect as sending it once.
 *
 * @param learningRate learning rate from the next iteration on, above 0 and at most 10
 * @param epochs total number of epochs, 1 to 10,000, and at least the number of epochs that have
 *     begun; the run always finishes its current epoch
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SteerRequest(@Nullable Double learningRate, @Nullable Integer epochs) {
  public SteerRequest {
    if (learningRate == null && epochs == null) {
      throw RunFieldLimits.refused("learningRate", "Give learningRate, epochs or both.");
    }
    epochs = epochs == null ? null : HyperparameterCatalog.EPOCHS.fromJson(epochs).intValue();
    learningRate =
        learningRate == null ? null : HyperparameterCatalog.LEARNING_RATE.fromJson(learningRate);
  }

  /**
   * Checks that the run has not begun more epochs than are requested.
   *
   * @throws TrainyardException INVALID_HYPERPARAMETER
   */
  public void requireEpochs(int begun) {
    if (epochs != null && epochs < begun) {
      throw TrainyardException.ofField(
          ErrorCode.INVALID_HYPERPARAMETER,
          "epochs",
          CodedReason.of(ReasonCode.EPOCHS_BEGUN, begun));
    }
  }

  /** The requested values, ordered by key. */
  public Map<SteerKey, Double> values() {
    Map<SteerKey, Double> values = new EnumMap<>(SteerKey.class);
    if (learningRate != null) {
      values.put(SteerKey.LEARNING_RATE, learningRate);
    }
    if (epochs != null) {
      values.put(SteerKey.EPOCHS, (double) epochs);
    }
    return values;
  }
}
