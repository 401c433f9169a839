package io.trainyard.engine.train;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.InMemorySplitData;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.synthetic.SyntheticDigits;
import io.trainyard.engine.model.NetworkLayout;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One item that is left over for the last batch of each epoch costs no accuracy. */
class LastBatchTest {
  private static final int ITEMS = 257;
  private static final int SEEDS = 3;

  @ParameterizedTest
  @CsvSource({"1, 1", "1, 2", "2, 1"})
  void bothBatchSizesTrainAboutEquallyWell(int folds, int workers) throws IOException {
    assertThat(accuracy(folds, workers, ITEMS - 1))
        .isGreaterThan(accuracy(folds, workers, ITEMS) - 0.02);
  }

  private static double accuracy(int folds, int workers, int batchSize) throws IOException {
    // Each of two folds trains on half of the training and validation items.
    InMemorySplitData training = digits(ITEMS, 1);
    InMemorySplitData validation = digits(folds == 1 ? 10 : ITEMS, 2);
    InMemorySplitData test = digits(400, 3);
    double sum = 0;
    for (int seed = 0; seed < SEEDS; seed++) {
      Hyperparameters settings =
          new Hyperparameters(
              15, batchSize, 0.003, seed, Map.of("units", List.of(64), "folds", folds));
      NetworkLayout layout = NetworkLayout.of(ModelType.MLP, ItemShape.of(28, 28), 10, settings);
      TrainingJob job = TrainingJob.of(layout, settings, training, validation, test);
      TrainingOutcome outcome =
          new Trainer(System::nanoTime)
              .train(
                  job,
                  new TrainingListener() {},
                  () -> false,
                  List::of,
                  SmallJobs.absentHelpers(job, workers));
      sum += ((TrainingOutcome.Finished) outcome).test().score().value();
      outcome.release();
    }
    return sum / SEEDS;
  }

  private static InMemorySplitData digits(int items, long seed) throws IOException {
    return ChunkedSplits.inMemory(
        new SyntheticDigits(items, seed), LongStream.range(0, items).iterator());
  }
}
