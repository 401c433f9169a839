package io.trainyard.engine.train.parallel;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.score.ScoreMetric;
import java.util.List;
import org.junit.jupiter.api.Test;

class BatchMetricsTest {
  /** The owner has 8 items of each batch of 128. */
  private static final Round ROUND = new Round(1, 0, List.of(8, 120), List.of(0.001), false);

  @Test
  void theAccuracyIsThatOfAllShardsByTheirItems() {
    assertThat(BatchMetrics.ofShards(ROUND, 0, 128, List.of(shard(2, 0.5), shard(0, 1))))
        .isEqualTo(new BatchMetrics(128, 0.125, ScoreMetric.ACCURACY.of(124 / 128.0)));
  }

  @Test
  void aShardWithoutAScoreCountsOnlyForTheLoss() {
    ShardMetrics unscored = ShardMetrics.ofLosses(new double[] {0});

    assertThat(BatchMetrics.ofShards(ROUND, 0, 128, List.of(shard(2, 0.5), unscored)))
        .isEqualTo(new BatchMetrics(128, 0.125, ScoreMetric.ACCURACY.of(0.5)));
  }

  private static ShardMetrics shard(double loss, double accuracy) {
    return new ShardMetrics(new double[] {loss}, new double[] {accuracy}, ScoreMetric.ACCURACY);
  }
}
