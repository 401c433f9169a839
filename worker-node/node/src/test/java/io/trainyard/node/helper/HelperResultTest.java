package io.trainyard.node.helper;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.train.parallel.AdaptiveHelperWorkers.OwnerShard;
import io.trainyard.engine.train.parallel.QuantizedDelta;
import io.trainyard.engine.train.parallel.ShardMetrics;
import io.trainyard.node.helper.ledger.HelperReleaseReason;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HelperResultTest {
  /** Parameters with the norm 50. */
  private static final FloatArray START = FloatArray.of(new float[] {30, 40});

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "as the owner's,                 2,     0.5,   2,   0.5,   1,",
    "a hard item near a loss of 0,   0.001, 1e-6,  8,   0.02,  1,",
    "first steps at a high rate,     40,    2,     90,  2,     1,",
    "a small and noisy share,        1,     0.02,  4,   0.6,   0.1,",
    "an equal share with that loss,  1,     0.02,  4,   0.6,   1,   HIGH_LOSS",
    "a small share that diverged,    1,     0.02,  4,   9,     0.1, HIGH_LOSS",
    "a jump beyond the parameters,   2,     0.5,   60,  0.5,   1,   LARGE_CHANGE",
    "a jump by about their norm,     2,     0.5,   48,  0.5,   1,   LARGE_CHANGE",
    "a loss that is no number,       2,     0.5,   2,   NaN,   1,   NOT_FINITE",
    "a change that is no number,     2,     0.5,   NaN, 0.5,   1,   NOT_FINITE"
  })
  void onlyUnhealthyResultsAreRejected(
      String name,
      double ownDistance,
      double ownLoss,
      float distance,
      double loss,
      double relativeSize,
      @Nullable HelperReleaseReason rejection) {
    QuantizedDelta delta =
        QuantizedDelta.between(START, FloatArray.of(new float[] {30 + distance, 40}));
    HelperResult result =
        new HelperResult(ShardMetrics.ofLosses(new double[] {loss}), delta, relativeSize);

    assertThat(
            result.rejectionReason(new OwnerShard(START, ownDistance, ownLoss, 1, 1)).orElse(null))
        .isEqualTo(rejection);
  }
}
