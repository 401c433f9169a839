package io.trainyard.engine.train;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.SplitData;
import io.trainyard.engine.model.ClassWeights;
import io.trainyard.engine.model.NetworkLayout;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ClassWeightsTest {
  private static final int ITEMS = 2000;

  @Test
  void allClassesCountTheSameAndAnItemCountsOnceOnAverage() throws IOException {
    float[] weights = ClassWeights.balanced(split(new RareClass(1)), 3, () -> false).orElseThrow();

    assertThat(weights).hasSize(3);
    assertThat(weights[0] * 1900).isCloseTo(1000, within(1e-3f));
    assertThat(weights[1] * 100).isCloseTo(1000, within(1e-3f));
    assertThat(weights[2]).as("a class without items").isZero();
  }

  @Test
  void stopsCountingWhenTheTrainingStops() throws IOException {
    Optional<float[]> weights = ClassWeights.balanced(split(new RareClass(1)), 3, () -> true);

    assertThat(weights).isEmpty();
  }

  @Test
  void balancedWeightsFindMoreItemsOfARareClass() throws IOException {
    double equal = recallOfRareClass("equal");
    double balanced = recallOfRareClass("balanced");

    assertThat(equal).isLessThan(0.4);
    assertThat(balanced).isGreaterThan(0.6);
  }

  private static double recallOfRareClass(String classWeights) throws IOException {
    Hyperparameters hyperparameters =
        new Hyperparameters(
            4, 50, 0.003, 1, Map.of("units", List.of(8), "classWeights", classWeights));
    SplitData held = split(new RareClass(2));
    TrainingJob job =
        TrainingJob.of(
            NetworkLayout.of(ModelType.MLP, ItemShape.of(4), 3, hyperparameters),
            hyperparameters,
            split(new RareClass(1)),
            held,
            held);
    TrainingOutcome.Finished finished =
        (TrainingOutcome.Finished)
            new Trainer(System::nanoTime)
                .train(job, new TrainingListener() {}, () -> false, SteeringSource.none());
    List<Integer> rare = finished.test().confusion().get(1);
    return (double) rare.get(1) / rare.stream().mapToInt(Integer::intValue).sum();
  }

  private static SplitData split(IndexedItems items) throws IOException {
    return ChunkedSplits.inMemory(items, LongStream.range(0, items.items()).iterator());
  }

  /** Every 20th item has class 1. Its numbers are larger on average, but overlap with class 0. */
  private record RareClass(long seed) implements IndexedItems {
    @Override
    public long items() {
      return ITEMS;
    }

    @Override
    public ItemShape itemShape() {
      return ItemShape.of(4);
    }

    @Override
    public int classes() {
      return 3;
    }

    @Override
    public int label(long index) {
      return index % 20 == 0 ? 1 : 0;
    }

    @Override
    public void read(long index, ByteBuffer into) {
      SplittableRandom random = new SplittableRandom(seed * ITEMS + index);
      for (int i = 0; i < 4; i++) {
        into.put((byte) random.nextInt(label(index) == 1 ? 60 : 0, label(index) == 1 ? 256 : 196));
      }
    }
  }
}
