package io.trainyard.engine.train.parallel;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.score.ScoreMetric;
import java.util.List;
import org.junit.jupiter.api.Test;

class BatchMetricsTest {
  /** The owner has 2 items of a batch of 3. */
  private static final Round ROUND = new Round(1, 0, 2, List.of(0.001), false);

  @Test
  void theAccuracyIsThatOfAllShardsByTheirItems() {
    assertThat(BatchMetrics.ofShards(ROUND, 0, 3, List.of(shard(3, 0.25), shard(0, 1))))
        .isEqualTo(new BatchMetrics(3, 2, ScoreMetric.ACCURACY.of(0.5)));
  }

  @Test
  void aShardWithoutAScoreCountsOnlyForTheLoss() {
    ShardMetrics unscored = ShardMetrics.ofLosses(new double[] {0});

    assertThat(BatchMetrics.ofShards(ROUND, 0, 3, List.of(shard(3, 0.5), unscored)))
        .isEqualTo(new BatchMetrics(3, 2, ScoreMetric.ACCURACY.of(0.5)));
  }

  private static ShardMetrics shard(double loss, double accuracy) {
    return new ShardMetrics(new double[] {loss}, new double[] {accuracy}, ScoreMetric.ACCURACY);
  }
}
