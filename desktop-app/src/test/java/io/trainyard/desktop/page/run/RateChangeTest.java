package io.trainyard.desktop.page.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.RunError;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.SteerKey;
import io.trainyard.contract.run.Steering;
import io.trainyard.desktop.page.SampleRuns;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class RateChangeTest {
  @Test
  void changesAreUndoneOneAfterAnother() {
    assertThat(RateChange.undoable(steered(RunState.RUNNING, 0.01, 10)))
        .contains(new RateChange(0.01, 10));
    assertThat(RateChange.undoable(steered(RunState.RUNNING, 0.01, 10, 0.01)))
        .contains(new RateChange(0.001, 0.01));
    assertThat(RateChange.undoable(steered(RunState.RUNNING, 0.01, 10, 0.01, 0.001))).isEmpty();
  }

  @Test
  void ofTheRunsThatHaveEndedOnlyADivergedOneOffersIt() {
    assertThat(RateChange.undoable(steered(RunState.FAILED, 10)))
        .contains(new RateChange(0.001, 10));
    assertThat(RateChange.undoable(steered(RunState.SUCCEEDED, 10))).isEmpty();
  }

  private static RunView steered(RunState state, double... rates) {
    List<Steering> changes =
        Arrays.stream(rates)
            .mapToObj(rate -> new Steering(SteerKey.LEARNING_RATE, rate, 1, Instant.EPOCH, 5L))
            .toList();
    return SampleRuns.run(
        "a",
        state,
        run -> {
          run.putPOJO("steering", changes)
              .putPOJO("checkpoint", new Checkpoint("c", 9, 1, 4, null, null, null));
          if (state == RunState.FAILED) {
            run.putPOJO("error", RunError.of("DIVERGED", "why"));
          }
        });
  }
}
