package io.trainyard.engine.checkpoint;

import io.trainyard.engine.model.Network;
import io.trainyard.engine.model.TrainedModel;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/** Opens checkpoints for tests. */
public final class Checkpoints {
  private Checkpoints() {}

  public static TrainingCheckpoint read(byte[] file) {
    try {
      return CheckpointFile.read(new ByteArrayInputStream(file), file.length);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Builds a model from the checkpoint of one network. */
  static TrainedModel model(TrainingCheckpoint checkpoint) {
    Network network =
        Network.initialise(
            checkpoint.provenance().layout(), checkpoint.provenance().hyperparameters());
    network.restore(checkpoint.state().network());
    return new TrainedModel(List.of(network), checkpoint.provenance());
  }
}
