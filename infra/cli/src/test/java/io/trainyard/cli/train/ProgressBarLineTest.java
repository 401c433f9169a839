package io.trainyard.cli.train;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.cli.ExampleRuns;
import io.trainyard.client.stream.StreamEvent;
import io.trainyard.contract.run.Bottleneck;
import io.trainyard.contract.run.RunWorkers;
import io.trainyard.contract.run.WorkerSpeed;
import io.trainyard.contract.telemetry.Metric;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ProgressBarLineTest {
  private static final FollowedRunState HALF =
      FollowedRunState.of(ExampleRuns.queued("r", null))
          .after(FollowedRunStateTest.iteration(1, 1, 430, 860, 5230))
          .after(FollowedRunStateTest.epoch(1, 2, 0.9712))
          .after(FollowedRunStateTest.iteration(1, 3, 430, 860, 5230));

  @Test
  void showsAllDetailsOnAWideTerminal() {
    assertThat(HALF.bar(120, false))
        .isEqualTo(
            "epoch 1/2 [##############..............]  50 %  loss 0.2500  ETA 0:11"
                + "  validation 97.12 %  5,230 items/s");
  }

  @Test
  void showsWhatEachWorkerContributesUntilTheirNumberChanges() {
    List<WorkerSpeed> speeds = List.of(new WorkerSpeed("a", 2700), new WorkerSpeed("b", 2530));
    FollowedRunState two = HALF.after(withWorkers(2, RunWorkers.unlimited(2, 0.061, speeds)));

    assertThat(two.after(withWorkers(2, null)).bar(160, false))
        .endsWith("5,230 items/s on 2 workers  (2,700 + 2,530, 6 % exchanging)");
    assertThat(two.after(withWorkers(3, null)).bar(160, false))
        .endsWith("5,230 items/s on 3 workers");
    assertThat(two.after(withWorkers(null, null)).bar(160, false)).endsWith("5,230 items/s");
  }

  @Test
  void showsTheLimitOfTenWorkersInPlaceOfTheirSpeeds() {
    List<WorkerSpeed> speeds = Collections.nCopies(10, new WorkerSpeed("a", 523));
    RunWorkers workers = new RunWorkers(10, 0.2, speeds, Bottleneck.link(), List.of());
    FollowedRunState ten = HALF.after(withWorkers(10, workers));

    assertThat(ten.bar(160, false)).endsWith("on 10 workers  (20 % exchanging)");
    assertThat(ten.bar(100, false)).contains("limited by the link");
  }

  private static StreamEvent withWorkers(@Nullable Integer count, @Nullable RunWorkers workers) {
    return new StreamEvent.Point(
        new Metric.Iteration(
            "r",
            1,
            4,
            "a",
            1,
            2,
            430,
            860,
            0.25,
            5230,
            Instant.EPOCH,
            count,
            null,
            null,
            workers,
            null,
            null,
            null,
            null));
  }

  @Test
  void omitsDetailsOnANarrowTerminalAndNeverWraps() {
    assertThat(HALF.bar(62, false))
        .isEqualTo("epoch 1/2 [##########..........]  50 %  loss 0.2500  ETA 0:11");
    for (int width = 20; width < 130; width++) {
      assertThat(HALF.bar(width, true)).hasSizeLessThan(width);
    }
  }

  @Test
  void usesBlockCharactersIfTheTerminalCanShowThem() {
    assertThat(HALF.bar(100, true)).contains("█").doesNotContain("#");
  }

  @Test
  void showsAHundredPercentOnlyAtTheEnd() {
    FollowedRunState almost = HALF.after(FollowedRunStateTest.iteration(1, 4, 859, 860, 5230));

    assertThat(almost.bar(120, false)).contains(" 99 %");
    assertThat(almost.after(FollowedRunStateTest.iteration(1, 5, 860, 860, 1)).bar(120, false))
        .contains("100 %");
  }
}
