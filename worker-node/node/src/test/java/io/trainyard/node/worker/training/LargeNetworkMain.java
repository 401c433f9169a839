package io.trainyard.node.worker.training;

import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.data.item.ChunkCodec;
import io.trainyard.data.item.InMemorySplitData;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.LabelCodec;
import io.trainyard.data.item.TextSlots;
import io.trainyard.engine.assessment.DataChanges;
import io.trainyard.engine.assessment.DatasetLabels;
import io.trainyard.engine.assessment.KnownLeaks;
import io.trainyard.engine.checkpoint.CheckpointFile;
import io.trainyard.engine.checkpoint.TrainingCheckpoint;
import io.trainyard.engine.diagnosis.Diagnosis;
import io.trainyard.engine.diagnosis.FailedSettings;
import io.trainyard.engine.model.KnownPredictions;
import io.trainyard.engine.model.ModelFile;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.model.SoftwareVersions;
import io.trainyard.engine.train.RunningTraining;
import io.trainyard.engine.train.SteeringSource;
import io.trainyard.engine.train.Trainer;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.TrainingListener;
import io.trainyard.engine.train.TrainingOutcome;
import io.trainyard.engine.train.TrainingSnapshot;
import io.trainyard.node.worker.AttemptSpec;
import io.trainyard.store.blob.BlobCompression;
import io.trainyard.store.blob.BlobContent;
import io.trainyard.store.blob.BlobKind;
import io.trainyard.store.blob.BlobRecord;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Trains, saves, resumes and uses one of the largest networks that are allowed. */
public final class LargeNetworkMain implements TrainingListener {
  private static final int COLUMNS = 20_000;
  private static final int UNITS = 1590;

  private final Path checkpoint;
  private final ModelProvenance submitted =
      new ModelProvenance(
          ModelType.MLP,
          "d".repeat(64),
          false,
          List.of(COLUMNS),
          2,
          List.of("cat", "dog"),
          new Hyperparameters(2, 4, 0.001, 5, Map.of("units", List.of(UNITS), "keep", "best")),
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

  private LargeNetworkMain(Path folder) {
    this.checkpoint = folder.resolve("checkpoint.zip");
  }

  public static void main(String[] args) throws IOException {
    Path folder = Path.of(args[0]);
    LargeNetworkMain test = new LargeNetworkMain(folder);
    System.out.println(test.submitted.layout().parameterCount() + " parameters");
    test.submitted.layout().checkTrainable();
    byte[] fourItems = new byte[4 * (Short.BYTES + COLUMNS)];
    InMemorySplitData items =
        new InMemorySplitData(
            List.of(
                ChunkCodec.of(
                        ItemShape.of(COLUMNS),
                        NumberFormat.BYTE,
                        TextSlots.NONE,
                        new LabelCodec.ClassIndex(2))
                    .unpack(fourItems)));
    TrainingJob job =
        TrainingJob.of(
            test.submitted.layout(), test.submitted.hyperparameters(), items, items, items);
    test.train(job, true).release();
    System.out.println("saved a checkpoint");
    test.save(job, test.train(job.resumingFrom(test.read(), List.of()), false), folder);
  }

  private TrainingOutcome train(TrainingJob job, boolean stopped) throws IOException {
    return new Trainer(System::nanoTime)
        .train(job, this, () -> stopped && Files.exists(checkpoint), SteeringSource.none());
  }

  @Override
  public boolean wantsLayerStatistics() {
    return true;
  }

  @Override
  public void checkpointPossible(RunningTraining training, boolean epochEnded) {
    if (epochEnded) {
      TrainingSnapshot copy = training.copyState();
      TrainingCheckpoint state = TrainingCheckpoint.of("run", 1, submitted, copy);
      store(checkpoint, out -> CheckpointFile.write(state, out));
      copy.network().release();
    }
  }

  private TrainingSnapshot read() throws IOException {
    try (InputStream in = new BufferedInputStream(Files.newInputStream(checkpoint))) {
      return CheckpointFile.read(in, Files.size(checkpoint)).state();
    }
  }

  private void save(TrainingJob job, TrainingOutcome outcome, Path folder) throws IOException {
    Path model = folder.resolve("model.zip");
    TrainingSpec spec =
        TrainingSpec.of(ModelType.MLP, "d", submitted.hyperparameters(), null, List.of(), 1);
    new ModelSaver(
            (kind, content, attributes) ->
                store(kind == BlobKind.MODEL ? model : folder.resolve("answers"), content),
            new ModelAssessor(
                new Diagnosis(job, job.hyperparameters()),
                file -> folder,
                DataChanges.NONE,
                KnownPredictions.NONE,
                new DatasetLabels(job, 0, KnownLeaks.NONE)))
        .save(
            new AttemptSpec(
                "run",
                1,
                spec,
                "d",
                List.of(),
                null,
                List.of(),
                null,
                null,
                null,
                FailedSettings.NONE),
            new ModelMaker.Plain(submitted, job)
                .make((TrainingOutcome.Finished) outcome, KnownPredictions.NONE),
            0,
            new TrainingControl(() -> true));
    System.out.println("saved the model of epoch " + outcome.iteration());
    outcome.release();
    ModelFile.readState(model, 0).release();
    float[][] predictions = ModelFile.readForPrediction(model).predict(List.of(new float[COLUMNS]));
    System.out.println("predicted " + predictions[0].length + " classes");
  }

  private static BlobRecord store(Path file, BlobContent content) {
    try (OutputStream out = Files.newOutputStream(file)) {
      content.writeTo(out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new BlobRecord(
        "b".repeat(64),
        BlobKind.MODEL,
        BlobCompression.NONE,
        1,
        1,
        1,
        false,
        Instant.EPOCH,
        Map.of());
  }
}
