package io.trainyard.engine.train.folds;

import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.Batch;
import io.trainyard.data.item.BatchLoader;
import io.trainyard.data.item.SplitData;
import io.trainyard.engine.checkpoint.CheckpointFile;
import io.trainyard.engine.checkpoint.TrainingCheckpoint;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.model.ParameterHash;
import io.trainyard.engine.model.SoftwareVersions;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.TrainingOutcome;
import io.trainyard.engine.train.TrainingSnapshot;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The parts of a cross-validation's result that tests compare. */
final class FoldContents {
  private FoldContents() {}

  static List<Object> fingerprint(TrainingOutcome.Finished finished) {
    return List.of(
        hashes(finished.networks()),
        finished.heldOut().stream()
            .map(prediction -> Arrays.toString(prediction.outputs()))
            .toList(),
        finished.best(),
        finished.validation(),
        finished.trainLoss());
  }

  static List<String> hashes(List<Network> networks) {
    return networks.stream().map(ParameterHash::of).toList();
  }

  static Batch item(SplitData split, long index, Network network) throws IOException {
    Batch batch = network.newBatch(1);
    try (BatchLoader items = split.inOrder()) {
      items.skip(index);
      items.next(batch);
    }
    return batch;
  }

  static List<String> floatsOf(SplitData split, Network network) throws IOException {
    List<String> items = new ArrayList<>();
    for (int i = 0; i < split.items(); i++) {
      items.add(Arrays.toString(item(split, i, network).features()));
    }
    return items;
  }

  static byte[] file(TrainingJob job, TrainingSnapshot state) throws IOException {
    ModelProvenance submitted =
        new ModelProvenance(
            ModelType.MLP,
            "d",
            true,
            List.of(12),
            3,
            List.of("a", "b", "c"),
            job.hyperparameters(),
            0,
            0,
            SoftwareVersions.current(),
            null,
            null,
            null,
            null,
            null,
            null,
            null);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    CheckpointFile.write(TrainingCheckpoint.of("run", 1, submitted, state), bytes);
    return bytes.toByteArray();
  }
}
