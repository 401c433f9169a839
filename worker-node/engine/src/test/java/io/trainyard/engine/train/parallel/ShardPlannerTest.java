package io.trainyard.engine.train.parallel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.engine.train.parallel.ShardPlanner.Plan;
import io.trainyard.engine.train.parallel.ShardPlanner.WorkerTiming;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShardPlannerTest {
  private static final WorkerTiming OWNER = new WorkerTiming("desk", 10e6, 0);

  @ParameterizedTest
  @CsvSource({
    "10, 0, 64, 200",
    "30, 0, 32, 200",
    "50, 0, 21, 134",
    "10, 100, 60, 200",
    "10, 1000, 32, 200",
    "0.1, 0, 120, 200"
  })
  void shardsAndLengthFollowSpeedAndLink(
      double stepMillis, double linkMillis, int items, int iterations) {
    Plan plan = plan(0, OWNER, new WorkerTiming("laptop", stepMillis * 1e6, linkMillis * 1e6));

    assertThat(plan.sharding().shardWeights().get(1)).isCloseTo(items, within(1));
    assertThat(plan.sharding().shardWeights().stream().mapToInt(Integer::intValue).sum())
        .isEqualTo(128);
    assertThat(plan.sharding().iterations()).isEqualTo(iterations);
  }

  @ParameterizedTest
  @CsvSource({"0, 300, 0", "0, 10, 1900", "0, 10, 60000", "0.6, 20, 0"})
  void leavesOutAHelperThatGainsNothing(double fixedPart, double stepMillis, double linkMillis) {
    WorkerTiming useless = new WorkerTiming("laptop", stepMillis * 1e6, linkMillis * 1e6);

    assertThat(plan(fixedPart, OWNER, useless).sharding())
        .isEqualTo(AdaptiveHelperWorkers.Sharding.ALONE);
    assertThat(plan(fixedPart, OWNER, useless, new WorkerTiming("good", 10e6, 0)).workers())
        .extracting(WorkerTiming::worker)
        .containsExactly("desk", "good");
  }

  @Test
  void anOwnerThatValidatesFirstTakesLess() {
    assertThat(
            plan(0, new WorkerTiming("desk", 10e6, 500e6), new WorkerTiming("laptop", 10e6, 0))
                .sharding()
                .shardWeights()
                .get(0))
        .isCloseTo(48, within(1));
  }

  @ParameterizedTest
  @CsvSource({"1, 400, 58", "1, 100, 64", "3, 400, 23", "3, 100, 27"})
  void anOwnerKeepsMoreSpareTimeTheMoreHelpersWouldWaitForIt(int helpers, int left, int items) {
    ShardPlanner planner = new ShardPlanner(128, 0, 0, ShardLimits.standard(20));
    Plan plan =
        planner.plan(
            OWNER, Collections.nCopies(helpers, new WorkerTiming("laptop", 10e6, 0)), left, 200);

    assertThat(planner.withOwnerSlack(plan, left).shardWeights().get(0))
        .isCloseTo(items, within(2));
  }

  private static Plan plan(double fixedPart, WorkerTiming owner, WorkerTiming... helpers) {
    return new ShardPlanner(128, fixedPart, 0, ShardLimits.standard(20))
        .plan(owner, List.of(helpers), 400, 200);
  }
}
