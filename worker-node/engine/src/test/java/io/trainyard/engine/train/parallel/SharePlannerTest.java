package io.trainyard.engine.train.parallel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.engine.train.parallel.SharePlanner.Pace;
import io.trainyard.engine.train.parallel.SharePlanner.Plan;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SharePlannerTest {
  private static final Pace OWNER = new Pace("desk", 10e6, 0);

  @ParameterizedTest
  @CsvSource({
    "10, 0, 64, 200",
    "30, 0, 32, 200",
    "50, 0, 21, 134",
    "10, 100, 60, 200",
    "10, 1000, 32, 200",
    "0.1, 0, 120, 200"
  })
  void sharesAndLengthFollowSpeedAndLink(
      double stepMillis, double linkMillis, int items, int iterations) {
    Plan plan = plan(0, OWNER, new Pace("laptop", stepMillis * 1e6, linkMillis * 1e6));

    assertThat(plan.division().weights().get(1)).isCloseTo(items, within(1));
    assertThat(plan.division().weights().stream().mapToInt(Integer::intValue).sum()).isEqualTo(128);
    assertThat(plan.division().iterations()).isEqualTo(iterations);
  }

  @ParameterizedTest
  @CsvSource({"0, 300, 0", "0, 10, 1900", "0, 10, 60000", "0.6, 20, 0"})
  void leavesOutAHelperThatGainsNothing(double fixedPart, double stepMillis, double linkMillis) {
    Pace useless = new Pace("laptop", stepMillis * 1e6, linkMillis * 1e6);

    assertThat(plan(fixedPart, OWNER, useless).division())
        .isEqualTo(AdaptiveWorkers.Division.ALONE);
    assertThat(plan(fixedPart, OWNER, useless, new Pace("good", 10e6, 0)).workers())
        .extracting(Pace::worker)
        .containsExactly("desk", "good");
  }

  @Test
  void anOwnerThatValidatesFirstTakesLess() {
    assertThat(
            plan(0, new Pace("desk", 10e6, 500e6), new Pace("laptop", 10e6, 0))
                .division()
                .weights()
                .get(0))
        .isCloseTo(48, within(1));
  }

  @ParameterizedTest
  @CsvSource({"1, 400, 58", "1, 100, 64", "3, 400, 23", "3, 100, 27"})
  void anOwnerKeepsMoreSpareTimeTheMoreHelpersWouldWaitForIt(int helpers, int left, int items) {
    SharePlanner planner = new SharePlanner(128, 0, 0, ShareLimits.usual(20));
    Plan plan =
        planner.plan(OWNER, Collections.nCopies(helpers, new Pace("laptop", 10e6, 0)), left, 200);

    assertThat(planner.withSpareTime(plan, left).weights().get(0)).isCloseTo(items, within(2));
  }

  private static Plan plan(double fixedPart, Pace owner, Pace... helpers) {
    return new SharePlanner(128, fixedPart, 0, ShareLimits.usual(20))
        .plan(owner, List.of(helpers), 400, 200);
  }
}
