package io.trainyard.cli.predict;

import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.model.Prediction;
import io.trainyard.contract.model.Prediction.Stage;
import io.trainyard.contract.model.PredictionList;
import org.jspecify.annotations.Nullable;

/**
 * Names the model that made a prediction. The answer does not say whether it has trees or an
 * encoder, so its type is left out.
 */
final class ModelText {
  private ModelText() {}

  static String of(Prediction prediction) {
    return of(
        prediction.runId(),
        prediction.runName(),
        prediction.stage(),
        prediction.iteration(),
        prediction.epoch());
  }

  static String of(PredictionList list) {
    return of(list.runId(), list.runName(), list.stage(), list.iteration(), list.epoch());
  }

  private static String of(
      String run, @Nullable String name, Stage stage, long iteration, int epoch) {
    return "Run %s%s, %s, iteration %s (epoch %s)"
        .formatted(
            run,
            name == null ? "" : " (" + Words.printable(name) + ")",
            stage == Stage.FINAL ? "final model" : "newest checkpoint",
            QuantityFormat.count(iteration),
            epoch);
  }
}
