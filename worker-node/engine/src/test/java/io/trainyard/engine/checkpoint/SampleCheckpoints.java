package io.trainyard.engine.checkpoint;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.SplitData;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.train.HyperparameterRequest;
import io.trainyard.engine.train.SteerableHyperparameter;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.TrainingOutcome;
import io.trainyard.engine.train.TrainingPhase;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Creates checkpoints for tests. */
final class SampleCheckpoints {
  private SampleCheckpoints() {}

  static TrainingJob job(ModelType model) {
    SplitData digits = new SyntheticDigitChunks(100, 1).inMemory();
    return TrainingJob.of(
        NetworkLayout.of(model, ItemShape.of(28, 28), 10, Hyperparameters.defaultsOf(model)),
        Hyperparameters.of(3, 32, 0.001, 5),
        digits,
        digits,
        digits);
  }

  /** A checkpoint in the second epoch of a steered run, so that all of its fields are set. */
  static TrainingCheckpoint taken(ModelType model) throws IOException {
    TrainingOutcome.Stopped stopped =
        (TrainingOutcome.Stopped)
            new RecordedRun()
                .runAttempt(
                    job(model),
                    Optional.empty(),
                    () ->
                        List.of(
                            new HyperparameterRequest(
                                SteerableHyperparameter.LEARNING_RATE, 0.002, 9)),
                    (phase, training, asked) ->
                        phase == TrainingPhase.TRAIN && training.progress().iteration() == 6);
    return TrainingCheckpoint.of(
        "run-1", 2, RecordedRun.provenance(job(model)), stopped.training().copyState());
  }

  static byte[] bytes(TrainingCheckpoint checkpoint) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    CheckpointFile.write(checkpoint, bytes);
    return bytes.toByteArray();
  }
}
