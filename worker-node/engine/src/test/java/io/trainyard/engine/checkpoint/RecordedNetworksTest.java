package io.trainyard.engine.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.SplitData;
import io.trainyard.engine.model.ModelFile;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.model.TestModels;
import io.trainyard.engine.model.TrainedModel;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.TrainingOutcome;
import io.trainyard.engine.train.TrainingPhase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Models of released versions give the same answers within rounding, and their checkpoints resume
 * to the same model. {@code -Drecorded.write=VERSION} records those of this version.
 */
class RecordedNetworksTest {
  private static final Path ALL = Path.of("src/test/resources/recorded");

  /** This folder has a subfolder for each version and model type. */
  static List<Path> recordings() throws IOException {
    try (Stream<Path> files = Files.walk(ALL)) {
      return files.filter(file -> Files.exists(file.resolve("model.zip"))).sorted().toList();
    }
  }

  @Test
  @EnabledIfSystemProperty(named = "recorded.write", matches = "[0-9][0-9a-z.-]+")
  void write() throws IOException {
    for (ModelType type : ModelType.values()) {
      Path folder =
          Files.createDirectories(
              ALL.resolve(System.getProperty("recorded.write")).resolve(type.name()));
      TrainingCheckpoint checkpoint = inSecondEpoch(job(type));
      Files.write(folder.resolve("checkpoint.zip"), SampleCheckpoints.bytes(checkpoint));
      TrainedModel model = resume(job(type), checkpoint);
      TestModels.write(model, folder.resolve("model.zip"));
      Files.write(folder.resolve("answer.json"), Json.bytes(prediction(model)));
    }
  }

  @ParameterizedTest
  @MethodSource("recordings")
  void aModelGivesTheRecordedPrediction(Path folder) throws IOException {
    TrainedModel model = ModelFile.readForPrediction(folder.resolve("model.zip"));

    assertThat(prediction(model)).containsExactly(recordedPrediction(folder), within(1e-6f));
  }

  @ParameterizedTest
  @MethodSource("recordings")
  void aCheckpointResumesToTheRecordedModel(Path folder) throws IOException {
    TrainingCheckpoint checkpoint =
        Checkpoints.read(Files.readAllBytes(folder.resolve("checkpoint.zip")));

    TrainedModel model =
        resume(job(ModelType.valueOf(String.valueOf(folder.getFileName()))), checkpoint);

    assertThat(prediction(model)).containsExactly(recordedPrediction(folder), within(1e-4f));
  }

  private static TrainingJob job(ModelType type) {
    Map<String, Object> layers =
        type == ModelType.CNN
            ? Map.of("filters", List.of(3, 4), "units", List.of(5))
            : Map.of("units", List.of(5));
    Hyperparameters settings = new Hyperparameters(3, 32, 0.01, 5, layers);
    SplitData digits = new SyntheticDigitChunks(100, 1).inMemory();
    return TrainingJob.of(
        NetworkLayout.of(type, ItemShape.of(28, 28), 10, settings),
        settings,
        digits,
        digits,
        digits);
  }

  private static TrainingCheckpoint inSecondEpoch(TrainingJob job) throws IOException {
    TrainingOutcome outcome =
        new RecordedRun()
            .runAttempt(
                job,
                Optional.empty(),
                List::of,
                (phase, training, asked) ->
                    phase == TrainingPhase.TRAIN && training.progress().iteration() == 6);
    return TrainingCheckpoint.of(
        "run-1",
        1,
        RecordedRun.provenance(job),
        ((TrainingOutcome.Stopped) outcome).training().copyState());
  }

  private static TrainedModel resume(TrainingJob job, TrainingCheckpoint from) throws IOException {
    TrainingOutcome outcome =
        new RecordedRun()
            .runAttempt(
                job.resumingFrom(from.state(), List.of()),
                Optional.empty(),
                List::of,
                (phase, training, asked) -> false);
    return new TrainedModel(
        List.of(((TrainingOutcome.Finished) outcome).network()), RecordedRun.provenance(job));
  }

  private static float[] prediction(TrainedModel model) {
    byte[] item = new byte[28 * 28];
    new SplittableRandom(1).nextBytes(item);
    return TestModels.predict(model, List.of(item))[0];
  }

  private static float[] recordedPrediction(Path folder) throws IOException {
    return Json.read(Files.readAllBytes(folder.resolve("answer.json")), float[].class);
  }
}
