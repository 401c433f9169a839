package io.trainyard.node.choice;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.BatchLoader;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.SplitData;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.train.TrainingJob;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkerLimitTest {
  @Test
  void aChosenNumberHolds() {
    assertThat(WorkerLimit.of(8, job(48_000, 128))).isEqualTo(new WorkerLimit(8, true));
    assertThat(WorkerLimit.of(1, job(48_000, 128)).max()).isEqualTo(1);
  }

  /** The master refuses such a number, unless it could not read the dataset. */
  @Test
  void eachWorkerHasAnItemOfEachBatch() {
    assertThat(WorkerLimit.of(64, job(40, 128)).max()).isEqualTo(40);
    assertThat(WorkerLimit.of(64, job(48_000, 16)).max()).isEqualTo(16);
  }

  @ParameterizedTest
  @CsvSource({"32, 4", "7, 1"})
  void batchNormalizationNeedsEightItemsInEachShard(int batch, int workers) {
    TrainingJob job =
        job(
            48_000,
            4,
            new Hyperparameters(1, batch, 0.001, 5, Map.of("layers", "dense 9, batchnorm")));

    assertThat(WorkerLimit.of(6, job)).isEqualTo(new WorkerLimit(workers, true));
  }

  @Test
  void onlyALongRunHasManyWorkers() {
    assertThat(WorkerLimit.of(null, job(40, 8)).max()).isEqualTo(1);
    assertThat(WorkerLimit.of(null, job(48_000_000, 16)).max()).isGreaterThanOrEqualTo(10);
    assertThat(WorkerLimit.of(null, job(48_000_000, 128)).max()).isGreaterThanOrEqualTo(10);
  }

  @Test
  void aTableThatTakesOnlySecondsUsesOneWorker() {
    assertThat(WorkerLimit.of(null, job(48_000, 128)).max()).isEqualTo(1);
  }

  @Test
  void theLargestNetworksHaveAsManyWorkersAsRedisHasRoomFor() {
    TrainingJob large = job(48_000, 128, 60_000);

    assertThat(large.layout().parameterCount())
        .isBetween(25_000_001L, NetworkLayout.MAX_TRAINABLE_PARAMETERS);
    assertThat(WorkerLimit.of(8, large)).isEqualTo(new WorkerLimit(4, true));
    assertThat(WorkerLimit.of(null, large)).isEqualTo(new WorkerLimit(3, false));
  }

  @ParameterizedTest
  @CsvSource({"muon, globalmaxpool, true", "muon, dense 128, false", "adam, dense 128, true"})
  void aCnnWithMuonHasMoreThanTwoWorkersOnlyIfItCanTakeLargeSteps(
      String optimizer, String lastLayer, boolean many) {
    String layers = "conv 16, relu, maxpool 2, conv 32, relu, " + lastLayer;
    Hyperparameters settings =
        new Hyperparameters(10, 128, 0.001, 5, Map.of("layers", layers, "optimizer", optimizer));
    NetworkLayout layout = NetworkLayout.of(ModelType.CNN, ItemShape.of(32, 32, 3), 3, settings);

    TrainingJob job =
        TrainingJob.of(layout, settings, new Items(48_000), new Items(1), new Items(1));

    assertThat(WorkerLimit.of(null, job).max()).isBetween(many ? 5 : 2, many ? 64 : 2);
  }

  private static TrainingJob job(long items, int batch) {
    return job(items, batch, 4);
  }

  private static TrainingJob job(long items, int batch, int inputs) {
    return job(
        items, inputs, new Hyperparameters(1, batch, 0.001, 5, Map.of("units", List.of(500))));
  }

  private static TrainingJob job(long items, int inputs, Hyperparameters settings) {
    NetworkLayout layout =
        NetworkLayout.of(ModelType.MLP, new ItemShape(List.of(inputs)), 3, settings);
    return TrainingJob.of(layout, settings, new Items(items), new Items(1), new Items(1));
  }

  /** Data of which only the size matters. */
  private record Items(long items) implements SplitData {
    @Override
    public BatchLoader shuffled(long seed, int epoch) {
      throw new UnsupportedOperationException();
    }

    @Override
    public BatchLoader inOrder() {
      throw new UnsupportedOperationException();
    }
  }
}
