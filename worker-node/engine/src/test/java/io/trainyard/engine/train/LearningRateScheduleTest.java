package io.trainyard.engine.train;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class LearningRateScheduleTest {
  private static final int EPOCHS = 6;

  @Test
  void constantRateStaysAsItIs() {
    LearningRateSchedule constant = new LearningRateSchedule("constant", 0, 10);

    assertThat(constant.rate(0.0013, 0, EPOCHS)).isEqualTo(0.0013);
    assertThat(constant.rate(0.0013, 59, EPOCHS)).isEqualTo(0.0013);
  }

  @Test
  void cosineFallsFromTheWholeRateOverHalfOfItToAlmostNothing() {
    LearningRateSchedule cosine = new LearningRateSchedule("cosine", 0, 10);

    assertThat(cosine.rate(0.01, 0, EPOCHS)).isEqualTo(0.01);
    assertThat(cosine.rate(0.01, 30, EPOCHS)).isCloseTo(0.005, within(1e-12));
    assertThat(cosine.rate(0.01, 59, EPOCHS)).isBetween(1e-6, 1e-5);
  }

  @Test
  void linearFallsEvenlyAfterTheWarmUpAndStaysAboveZero() {
    LearningRateSchedule linear = new LearningRateSchedule("linear", 1, 10);

    assertThat(linear.rate(1, 4, EPOCHS)).isEqualTo(0.5);
    assertThat(linear.rate(1, 10, EPOCHS)).isEqualTo(1);
    assertThat(linear.rate(1, 20, EPOCHS)).isCloseTo(0.8, within(1e-12));
    assertThat(linear.rate(1, 35, EPOCHS)).isCloseTo(0.5, within(1e-12));
    assertThat(linear.rate(1, 59, EPOCHS)).isCloseTo(0.02, within(1e-12));
  }

  @Test
  void linearWarmsUpForAtMostHalfOfTheRun() {
    LearningRateSchedule linear = new LearningRateSchedule("linear", 3, 10);

    assertThat(linear.rate(1, 5, 1)).isEqualTo(1);
    assertThat(linear.rate(1, 9, 1)).isCloseTo(0.2, within(1e-12));
  }

  @Test
  void stepDividesTheRateByTenAfterEachThird() {
    LearningRateSchedule step = new LearningRateSchedule("step", 0, 10);

    assertThat(step.rate(1, 19, EPOCHS)).isEqualTo(1);
    assertThat(step.rate(1, 20, EPOCHS)).isCloseTo(0.1, within(1e-12));
    assertThat(step.rate(1, 39, EPOCHS)).isCloseTo(0.1, within(1e-12));
    assertThat(step.rate(1, 40, EPOCHS)).isCloseTo(0.01, within(1e-12));
  }

  @Test
  void warmUpRaisesTheRateFromTheFirstIterationOn() {
    LearningRateSchedule slow = new LearningRateSchedule("constant", 0.5, 10);
    LearningRateSchedule cosine = new LearningRateSchedule("cosine", 0.5, 10);

    assertThat(slow.rate(1, 0, EPOCHS)).isEqualTo(0.2);
    assertThat(slow.rate(1, 3, EPOCHS)).isEqualTo(0.8);
    assertThat(slow.rate(1, 4, EPOCHS)).isEqualTo(1);
    assertThat(cosine.rate(1, 4, EPOCHS)).isEqualTo(1);
    assertThat(cosine.rate(1, 5, EPOCHS)).isEqualTo(1);
    assertThat(cosine.rate(1, 6, EPOCHS)).isLessThan(1);
  }

  @Test
  void moreEpochsStretchTheSchedule() {
    LearningRateSchedule cosine = new LearningRateSchedule("cosine", 0, 10);

    assertThat(cosine.rate(1, 30, 12)).isGreaterThan(cosine.rate(1, 30, EPOCHS));
  }

  @Test
  void rateIsNeverZeroOrAboveTheHighest() {
    SplittableRandom random = new SplittableRandom(7);
    for (int i = 0; i < 2_000; i++) {
      String name = new String[] {"constant", "cosine", "linear", "step"}[random.nextInt(4)];
      double warmup = random.nextBoolean() ? 0 : random.nextDouble() * 100;
      long perEpoch = 1 + random.nextLong(random.nextBoolean() ? 5 : 2_000_000_000L);
      int epochs = 1 + random.nextInt(10_000);
      long all = epochs * perEpoch;
      long iteration = random.nextBoolean() ? all - 1 : random.nextLong(all);

      double rate =
          new LearningRateSchedule(name, warmup, perEpoch).rate(0.5, (double) iteration, epochs);

      assertThat((float) rate)
          .as("%s, warm-up %s, %d of %d", name, warmup, iteration, all)
          .isGreaterThan(0)
          .isLessThanOrEqualTo(0.5f);
    }
  }
}
