package io.trainyard.engine.train.parallel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.engine.archive.FloatArray;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnerSpeedTest {
  @ParameterizedTest
  @CsvSource({"64, 500, 0", "64, 700, 0.4", "64, 1000, 0.9", "112, 950, 0.05"})
  void onlySmallShardsRevealTheFixedCostOfAStep(int ownItems, long step, double fixedPart) {
    OwnerSpeed speed = new OwnerSpeed(128, ShardLimits.standard(20));
    Round round =
        new Round(1, 0, List.of(ownItems, 128 - ownItems), Collections.nCopies(20, 0.001), false);

    for (int i = 0; i < 5; i++) {
      IntStream.range(0, 3).forEach(batch -> speed.recordWholeBatch(1000, 1000));
      speed.recordShard(
          round, new AdaptiveHelperWorkers.OwnerShard(FloatArray.zeros(0), 1, 1, 20 * step, step));
    }

    assertThat(speed.planner().fixedCost()).isCloseTo(fixedPart, within(1e-6));
  }
}
