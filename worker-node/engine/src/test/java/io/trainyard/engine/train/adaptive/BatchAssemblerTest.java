package io.trainyard.engine.train.adaptive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.score.Score;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.engine.train.parallel.BatchMetrics;
import io.trainyard.engine.train.parallel.ShardMetrics;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class BatchAssemblerTest {
  private final BatchAssembler assembler = new BatchAssembler();

  @Test
  void aBatchAveragesTheStepsByTheItemsThatItTakesFromThem() {
    assembler.add(20, ShardMetrics.ofLosses(new double[] {1, 2}));
    assembler.add(30, ShardMetrics.ofLosses(new double[] {4}));

    assertThat(assembler.take(25)).isEqualTo(new BatchMetrics(25, 2, null));
    assertThat(assembler.items()).isEqualTo(25);
    assertThat(assembler.take(25)).isEqualTo(new BatchMetrics(25, 4, null));
  }

  @Test
  void stepsWithoutAScoreDoNotLowerIt() {
    Score score = ScoreMetric.ACCURACY.of(0.5);
    assembler.add(20, ShardMetrics.ofLosses(new double[2]).with(1, 0, score));

    assertThat(assembler.take(20).score()).isEqualTo(score);
  }

  @Test
  void clearingForgetsTheSteps() {
    assembler.add(10, ShardMetrics.ofLosses(new double[] {9}));
    assembler.clear();
    assembler.add(10, ShardMetrics.ofLosses(new double[] {1}));

    assertThat(assembler.items()).isEqualTo(10);
    assertThat(assembler.take(10).loss()).isEqualTo(1);
  }

  @Test
  void noItemAndNoLossIsLostOrCountedTwice() {
    Random random = new Random(1);
    double balance = 0;
    for (int task = 0; task < 500; task++) {
      double[] losses = new double[1 + random.nextInt(20)];
      Arrays.fill(losses, random.nextDouble());
      int items = losses.length + random.nextInt(300);
      assembler.add(items, ShardMetrics.ofLosses(losses));
      balance += items * losses[0];
      while (assembler.items() > (task < 499 ? 100 : 0)) {
        int size = (int) Math.min(assembler.items(), 1 + random.nextInt(100));
        BatchMetrics batch = assembler.take(size);
        assertThat(batch.items()).isEqualTo(size);
        balance -= size * batch.loss();
      }
    }

    assertThat(balance).isCloseTo(0, within(1e-6));
  }
}
