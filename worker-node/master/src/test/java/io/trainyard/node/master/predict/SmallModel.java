package io.trainyard.node.master.predict;

import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.detection.BoxLabel;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.PhaseTimes;
import io.trainyard.contract.run.RunResult;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.checkpoint.CheckpointFile;
import io.trainyard.engine.checkpoint.TrainingCheckpoint;
import io.trainyard.engine.model.ModelFile;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.model.NetworkState;
import io.trainyard.engine.model.SoftwareVersions;
import io.trainyard.engine.model.TrainedModel;
import io.trainyard.engine.novelty.NoveltyDetector;
import io.trainyard.engine.train.TrainingSnapshot;
import io.trainyard.node.testing.SampleRecords;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Model files of an untrained network for items of 4x4. */
public final class SmallModel {
  public static final List<String> LABELS = List.of("cat", "dog", "emu");

  private SmallModel() {}

  /** A model file; each seed gives another one. */
  public static byte[] file(long seed) throws IOException {
    return file(seed, List.of(4, 4));
  }

  public static byte[] file(long seed, List<Integer> itemShape) throws IOException {
    return file(seed, itemShape, null);
  }

  /** A model whose file says how its items are made. */
  public static byte[] file(long seed, List<Integer> itemShape, @Nullable Preparation preparation)
      throws IOException {
    ModelProvenance provenance = provenance(seed, itemShape, preparation);
    Network network = Network.initialise(provenance.layout(), provenance.hyperparameters());
    return file(network, provenance);
  }

  /** A model of the classes cat and dog with a test for unfamiliar items. */
  static byte[] ofTwoClasses(TablePreparation table, NoveltyDetector test) throws IOException {
    Hyperparameters settings = Hyperparameters.of(1, 8, 0.001, 7);
    ModelProvenance provenance =
        new ModelProvenance(
            ModelType.MLP,
            "d".repeat(64),
            false,
            List.of(table.itemSize()),
            2,
            LABELS.subList(0, 2),
            settings,
            1,
            10,
            SoftwareVersions.current(),
            table,
            null,
            null,
            null,
            null,
            null,
            null);
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    ModelFile.write(
        new TrainedModel(List.of(Network.initialise(provenance.layout(), settings)), provenance)
            .with(test),
        file);
    return file.toByteArray();
  }

  /** A model behind an encoder, for pictures of 4x4. */
  static byte[] head() throws IOException {
    Hyperparameters settings =
        new Hyperparameters(1, 8, 0.001, 1, Map.of("encoder", "dinov2-small"));
    ModelProvenance provenance = provenance(settings, List.of(4, 4), null);
    return file(Network.initialise(provenance.layout(), settings), provenance);
  }

  /** A detector for items of 28x56, whose boxes all have a probability of about 0.01. */
  static byte[] detector() throws IOException {
    ModelProvenance provenance = detectorProvenance();
    return file(Network.initialise(provenance.layout(), provenance.hyperparameters()), provenance);
  }

  static ModelProvenance detectorProvenance() {
    return provenance(
        new Hyperparameters(1, 8, 0.001, 1, Map.of("encoder", "dinov2-small", "units", List.of(4))),
        List.of(28, 56, 3),
        new PicturePreparation(
            PicturePreparation.Fit.PAD, null, null, null, null, null, new BoxLabel("COCO")));
  }

  private static byte[] file(Network network, ModelProvenance provenance) throws IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    ModelFile.write(new TrainedModel(List.of(network), provenance), file);
    return file.toByteArray();
  }

  private static ModelProvenance provenance(long seed, List<Integer> itemShape) {
    return provenance(seed, itemShape, null);
  }

  private static ModelProvenance provenance(
      long seed, List<Integer> itemShape, @Nullable Preparation preparation) {
    return provenance(Hyperparameters.of(1, 8, 0.001, seed), itemShape, preparation);
  }

  private static ModelProvenance provenance(
      Hyperparameters settings, List<Integer> itemShape, @Nullable Preparation preparation) {
    List<String> labels = NumberLabel.of(preparation) == null ? LABELS : List.of("price");
    return new ModelProvenance(
        ModelType.MLP,
        "d".repeat(64),
        false,
        itemShape,
        labels.size(),
        labels,
        settings,
        1,
        10,
        SoftwareVersions.current(),
        preparation,
        null,
        null,
        null,
        null,
        null,
        null);
  }

  /** A model file that compresses well. */
  public static byte[] regular() throws IOException {
    ModelProvenance provenance = provenance(7, List.of(4, 4));
    Network network = Network.initialise(provenance.layout(), provenance.hyperparameters());
    network.restore(regular(provenance));
    return file(network, provenance);
  }

  /** A checkpoint at the end of an epoch that compresses well. */
  public static byte[] checkpoint(String runId) throws IOException {
    ModelProvenance provenance = provenance(7, List.of(4, 4));
    TrainingSnapshot state = TrainingSnapshot.ofTrainedNetwork(regular(provenance), 0);
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    CheckpointFile.write(TrainingCheckpoint.of(runId, 1, provenance, state), file);
    return file.toByteArray();
  }

  private static NetworkState regular(ModelProvenance provenance) {
    int parameters = Math.toIntExact(provenance.layout().parameterCount());
    float[] weights = new float[parameters];
    for (int i = 0; i < parameters; i++) {
      weights[i] = (i % 5 - 2) / 100f;
    }
    return new NetworkState(
        FloatArray.of(weights),
        FloatArray.of(new float[2 * parameters]),
        provenance.iterations(),
        provenance.epochs());
  }

  static RunResult result(String modelId, long bytes) {
    return SampleRecords.runResult(
        modelId,
        bytes,
        142_000,
        1,
        10,
        0.1,
        0.9,
        0.9,
        0.2,
        List.of(),
        1000,
        new PhaseTimes(0, 1, 0, 0, 0));
  }
}
