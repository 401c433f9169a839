package io.trainyard.engine.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.Batch;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.model.TestModels;
import io.trainyard.engine.model.TrainedModel;
import io.trainyard.engine.train.TrainingProgress;
import io.trainyard.engine.train.TrainingSnapshot;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CheckpointFileTest {
  @ParameterizedTest
  @EnumSource(ModelType.class)
  void readsBackWhatItWrote(ModelType model) throws IOException {
    TrainingCheckpoint checkpoint = SampleCheckpoints.taken(model);

    TrainingCheckpoint read = Checkpoints.read(SampleCheckpoints.bytes(checkpoint));

    assertThat(read.provenance()).isEqualTo(checkpoint.provenance());
    assertThat(read.state().progress()).isEqualTo(checkpoint.state().progress());
    assertThat(read.state().network().parameters())
        .isEqualTo(checkpoint.state().network().parameters());
    assertThat(read.state().network().optimizerState())
        .isEqualTo(checkpoint.state().network().optimizerState());
    assertThat(List.of(read.runId(), read.attempt(), read.iteration()))
        .isEqualTo(List.of("run-1", 2, 6L));
  }

  @Test
  void recordsTheProgressOfTheTraining() throws IOException {
    TrainingCheckpoint checkpoint =
        Checkpoints.read(SampleCheckpoints.bytes(SampleCheckpoints.taken(ModelType.LSTM)));

    TrainingProgress progress = checkpoint.state().progress();
    assertThat(progress.epochsDone()).isEqualTo(1);
    assertThat(progress.epoch().iterations()).isEqualTo(2);
    assertThat(progress.epoch().items()).isEqualTo(64);
    assertThat(progress.items()).isEqualTo(164);
    assertThat(progress.validation().orElseThrow().items()).isEqualTo(100);
    assertThat(progress.best().orElseThrow().epoch()).isEqualTo(1);
    assertThat(checkpoint.provenance().hyperparameters())
        .isEqualTo(Hyperparameters.of(3, 32, 0.002, 5));
    assertThat(checkpoint.provenance().epochs()).isEqualTo(1);
    assertThat(checkpoint.provenance().iterations()).isEqualTo(6);
  }

  @Test
  void predictsTheSameWhenReadForPrediction() throws IOException {
    TrainingCheckpoint checkpoint = SampleCheckpoints.taken(ModelType.LSTM);
    byte[] file = SampleCheckpoints.bytes(checkpoint);
    byte[] item = new byte[784];
    java.util.Arrays.fill(item, 100, 400, (byte) 180);

    TrainedModel read =
        CheckpointFile.readForPrediction(new ByteArrayInputStream(file), file.length);

    assertThat(read.provenance()).isEqualTo(checkpoint.provenance());
    assertThat(TestModels.predict(read, List.of(item)))
        .isDeepEqualTo(TestModels.predict(Checkpoints.model(checkpoint), List.of(item)));
  }

  @Test
  void restoresANetworkThatPredictsTheSame() throws IOException {
    TrainingCheckpoint checkpoint = SampleCheckpoints.taken(ModelType.CNN);
    Network before = Checkpoints.model(checkpoint).network();

    Network after =
        Checkpoints.model(Checkpoints.read(SampleCheckpoints.bytes(checkpoint))).network();

    Batch batch = before.newBatch(1);
    batch.add(new byte[784]);
    assertThat(after.predict(batch)).isEqualTo(before.predict(batch));
    assertThat(after.iteration()).isEqualTo(6);
  }

  @Test
  void storesTheBestParametersInANewFormatOnlyIfThereAreAny() throws IOException {
    TrainingCheckpoint usual = SampleCheckpoints.taken(ModelType.LSTM);
    float[] best = usual.state().network().parameters().copy().toArray();
    best[3] = 0.5f;
    TrainingSnapshot state =
        new TrainingSnapshot(
            usual.state().network(), usual.state().progress(), FloatArray.of(best), null);
    byte[] file =
        SampleCheckpoints.bytes(new TrainingCheckpoint("run-1", 2, usual.provenance(), state));

    assertThat(Checkpoints.read(file).state().bestParameters()).isEqualTo(FloatArray.of(best));
    assertThat(CheckpointFile.check(new ByteArrayInputStream(file), file.length))
        .isEqualTo(usual.provenance());
    assertThat(new String(file, StandardCharsets.ISO_8859_1)).contains("\"format\":2");
    assertThat(new String(SampleCheckpoints.bytes(usual), StandardCharsets.ISO_8859_1))
        .contains("\"format\":1");
  }

  @Test
  void writesTheSameBytesForTheSameCheckpoint() throws IOException {
    assertThat(SampleCheckpoints.bytes(SampleCheckpoints.taken(ModelType.LSTM)))
        .isEqualTo(SampleCheckpoints.bytes(SampleCheckpoints.taken(ModelType.LSTM)));
  }

  @Test
  void storesEntriesUncompressed() throws IOException {
    byte[] bytes = SampleCheckpoints.bytes(SampleCheckpoints.taken(ModelType.LSTM));

    try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(bytes))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        assertThat(entry.getMethod()).isEqualTo(ZipEntry.STORED);
      }
    }
    assertThat(bytes).hasSizeBetween(3 * 4 * 81_674, 3 * 4 * 81_674 + 10_000);
  }

  @Test
  void rejectsInfiniteValuesWhenWriting() throws IOException {
    TrainingCheckpoint checkpoint = SampleCheckpoints.taken(ModelType.LSTM);
    checkpoint.state().network().optimizerState().toArray()[7] = Float.POSITIVE_INFINITY;
    ByteArrayOutputStream out = new ByteArrayOutputStream();

    assertThatThrownBy(() -> CheckpointFile.write(checkpoint, out))
        .isInstanceOf(InvalidCheckpointException.class)
        .hasMessageContaining("NaN or infinite");
    assertThat(out.size()).isZero();
  }

  @Test
  void fitsOnlyItsOwnRun() throws IOException {
    TrainingCheckpoint checkpoint = SampleCheckpoints.taken(ModelType.LSTM);
    ModelProvenance own = RecordedRun.provenance(SampleCheckpoints.job(ModelType.LSTM));

    checkpoint.checkFits("run-1", own);

    assertThatThrownBy(() -> checkpoint.checkFits("run-2", own))
        .isInstanceOf(InvalidCheckpointException.class)
        .hasMessageContaining("another run");
    assertMisfit(checkpoint, RecordedRun.provenance(SampleCheckpoints.job(ModelType.CNN)));
    assertMisfit(checkpoint, own.withProgress(Hyperparameters.of(3, 31, 0.001, 5), 0, 0));
    assertMisfit(checkpoint, own.withProgress(Hyperparameters.of(3, 32, 0.001, 6), 0, 0));
  }

  private static void assertMisfit(TrainingCheckpoint checkpoint, ModelProvenance asked) {
    assertThatThrownBy(() -> checkpoint.checkFits("run-1", asked))
        .isInstanceOf(InvalidCheckpointException.class)
        .hasMessageContaining("another dataset, network, optimizer, batch size or seed");
  }
}
