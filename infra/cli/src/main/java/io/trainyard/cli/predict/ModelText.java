package io.trainyard.cli.predict;

import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.model.Prediction;
import io.trainyard.contract.model.Prediction.Stage;
import io.trainyard.contract.model.PredictionList;
import io.trainyard.contract.run.ModelType;
import org.jspecify.annotations.Nullable;

/** Describes the model that made a prediction. */
final class ModelText {
  private ModelText() {}

  static String of(Prediction prediction) {
    return of(
        prediction.model(),
        prediction.runId(),
        prediction.runName(),
        prediction.stage(),
        prediction.iteration(),
        prediction.epoch());
  }

  static String of(PredictionList list) {
    return of(
        list.model(), list.runId(), list.runName(), list.stage(), list.iteration(), list.epoch());
  }

  private static String of(
      ModelType model, String run, @Nullable String name, Stage stage, long iteration, int epoch) {
    return "%s of run %s%s, %s, iteration %s (epoch %s)"
        .formatted(
            model,
            run,
            name == null ? "" : " (" + Words.printable(name) + ")",
            stage == Stage.FINAL ? "final model" : "newest checkpoint",
            QuantityFormat.count(iteration),
            epoch);
  }
}
