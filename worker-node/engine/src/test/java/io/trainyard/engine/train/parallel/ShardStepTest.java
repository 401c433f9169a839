package io.trainyard.engine.train.parallel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ShardStepTest {
  private static final int BATCH = 32;

  @ParameterizedTest
  @CsvSource({"16, 60, 32, 2, 1", "8, 60, 16, 2, 2", "24, 90, 32, 1.333, 1"})
  void aMergedStepHasAtMostOneBatchAndTwiceTheRate(
      int weight, int count, int items, double rate, double parts) {
    Round round =
        new Round(1, 0, List.of(weight, BATCH - weight), Collections.nCopies(120, 1.0), true);

    assertThat(ShardStep.of(round, 0, BATCH, 10_000))
        .hasSize(count)
        .allSatisfy(
            step -> {
              assertThat(step.items()).isEqualTo(items);
              assertThat(step.learningRate()).isCloseTo(rate, within(0.001));
              assertThat(step.shardsPerBatch()).isEqualTo(parts);
            });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theShardsOfAnyRoundHaveEachItemOnce(boolean merges) {
    Random random = new Random(1);
    for (int trial = 0; trial < 300; trial++) {
      List<Integer> weights = random.ints(random.nextInt(2, 5), 1, 9).boxed().toList();
      List<Double> rates = Collections.nCopies(random.nextInt(1, 10), 1.0);
      Round round = new Round(1, random.nextInt(3), weights, rates, merges);
      long end = (round.firstIteration() + rates.size()) * BATCH - random.nextInt(BATCH);

      List<Long> items = new ArrayList<>();
      for (int shard = 0; shard < round.shardCount(); shard++) {
        List<ShardStep> steps = ShardStep.of(round, shard, BATCH, end);
        assertStandForEachIteration(steps, rates.size());
        steps.forEach(
            step ->
                LongStream.range(0, step.items()).forEach(i -> items.add(step.firstItem() + i)));
      }

      assertThat(items.stream().sorted().toList())
          .as("%s", round)
          .isEqualTo(LongStream.range(round.firstIteration() * BATCH, end).boxed().toList());
    }
  }

  @Test
  void mergedStepsFollowTheSchedule() {
    Round round = new Round(1, 0, List.of(1, 1), List.of(4.0, 3.0, 2.0, 1.0), true);

    assertThat(ShardStep.of(round, 1, BATCH, 10_000))
        .extracting(ShardStep::learningRate)
        .containsExactly(8.0, 4.0);
  }

  private static void assertStandForEachIteration(List<ShardStep> steps, int iterations) {
    assertThat(
            steps.stream()
                .flatMapToInt(step -> IntStream.range(step.fromIteration(), step.toIteration())))
        .isEqualTo(IntStream.range(0, iterations).boxed().toList());
    assertThat(steps.stream().mapToDouble(ShardStep::learningRate).sum())
        .isCloseTo(iterations, within(1e-9));
    assertThat(steps).allMatch(step -> step.items() <= BATCH);
  }
}
