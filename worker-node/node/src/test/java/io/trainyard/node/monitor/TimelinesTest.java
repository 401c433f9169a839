package io.trainyard.node.monitor;

import static io.trainyard.node.monitor.Observations.START;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.cluster.Computer;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.run.RunTimeline.Slice;
import io.trainyard.contract.telemetry.Heartbeat;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class TimelinesTest {
  private final Timelines timelines = new Timelines();

  private void beat(String run, long second, double computing) {
    Computer computer =
        new Computer("laptop", 4, 8_000, null, 4, null, new Computer.Work(2, computing, 0.1, null));
    timelines.add(
        new Heartbeat.OfWorker(
            new Owner("laptop-worker-1", 1),
            0,
            "",
            "cpu",
            1,
            1,
            List.of(),
            List.of(),
            List.of(),
            false,
            null,
            START,
            computer,
            run),
        START.plusSeconds(second));
  }

  private List<Slice> slices(String run) {
    return timelines.of(run).lanes().get(0).slices();
  }

  @Test
  void aLateHeartbeatLeavesNoGapButALostOneDoes() {
    LongStream.of(2, 5, 20).forEach(second -> beat("run", second, 0.8));

    assertThat(slices("run"))
        .extracting(Slice::from)
        .containsExactly(START, START.plusSeconds(2), START.plusSeconds(18));
  }

  @Test
  void aLongRunKeepsItsSumsInABoundedNumberOfSlices() {
    LongStream.rangeClosed(1, 2_000)
        .forEach(tick -> beat("run", 2 * tick, tick % 2 == 0 ? 0.9 : 0.1));

    assertThat(slices("run")).hasSize(Timelines.MAX_SLICES);
    assertThat(
            slices("run").stream()
                .mapToDouble(
                    slice ->
                        slice.computing() * Duration.between(slice.from(), slice.to()).toSeconds())
                .sum())
        .isCloseTo(2_000, within(1e-6));
  }

  @Test
  void forgetsTheRunThatWasActiveLongestAgo() {
    for (int run = 0; run < Timelines.MAX_RUNS; run++) {
      beat("active", run, 1);
      beat("run " + run, run, 1);
    }

    assertThat(timelines.of("run 0").lanes()).isEmpty();
    assertThat(timelines.of("active").lanes()).hasSize(1);
  }
}
