package io.trainyard.node.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.node.worker.StallDetector.Finding;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StallDetectorTest {
  private final StallDetector stallDetector = new StallDetector();

  @Test
  void reportsAStallAfterSixtyTicksWithoutAStep() {
    hangs(1, false);

    assertThat(ticksUntilHang(1)).isEqualTo(60);
  }

  @Test
  void ignoresTicksWhileTheTrainingIsSuspended() {
    for (int i = 0; i < 1000; i++) {
      assertThat(hangs(0, true)).isFalse();
    }
    assertThat(ticksUntilHang(0)).isEqualTo(60);
  }

  @Test
  void allowsSlowTrainingsTwentyTimesTheUsualStepDuration() {
    for (int step = 1; step <= 40; step++) {
      for (int i = 0; i < 9; i++) {
        hangs(step - 1, false);
      }
      hangs(step, false);
    }

    assertThat(ticksUntilHang(40)).isEqualTo(200);
  }

  @Test
  void aStepMayTakeHoursOnABusyComputer() {
    List<Finding> findings = computeWithoutAStep(Duration.ofMillis(60), 7200);

    assertThat(findings).doesNotContain(Finding.HANGS);
    assertThat(findings).filteredOn(Finding.LONG_STEP::equals).hasSize(240);
  }

  @Test
  void anEndlessLoopHangsAfterFifteenMinutesOnAnyNumberOfCores() {
    assertThat(computeWithoutAStep(Duration.ofSeconds(8), 1000).indexOf(Finding.HANGS) + 1)
        .isEqualTo(900);
  }

  @Test
  void pollingIsNoWork() {
    List<Finding> findings = computeWithoutAStep(Duration.ofMillis(2), 100);

    assertThat(findings.indexOf(Finding.HANGS) + 1).isEqualTo(60);
    assertThat(findings).doesNotContain(Finding.LONG_STEP);
  }

  private List<Finding> computeWithoutAStep(Duration perTick, int ticks) {
    hangs(1, false);
    return IntStream.rangeClosed(1, ticks)
        .mapToObj(tick -> stallDetector.tick(1, perTick.multipliedBy(tick), false))
        .toList();
  }

  private boolean hangs(long steps, boolean idle) {
    return stallDetector.tick(steps, Duration.ZERO, idle) == Finding.HANGS;
  }

  private int ticksUntilHang(long steps) {
    int ticks = 1;
    while (!hangs(steps, false)) {
      ticks++;
    }
    return ticks;
  }
}
