package io.trainyard.node.monitor;

import static io.trainyard.node.monitor.Observations.START;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.cluster.Computer;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.run.RunTimeline.Slice;
import io.trainyard.contract.telemetry.Heartbeat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TimelinesTest {
  @TempDir Path folder;
  private Timelines timelines;

  @BeforeEach
  void start() {
    timelines = new Timelines(folder.resolve("timelines"));
  }

  private void beat(String run, long second, double computing) {
    Computer computer =
        new Computer(
            "laptop", 4, 8_000, null, 4, null, new Computer.Work(2, computing, 0.1, null), null);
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
    return timelines.of(run).get(0).slices();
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
                .mapToDouble(slice ->
                    slice.computing() * Duration.between(slice.from(), slice.to()).toSeconds())
                .sum())
        .isCloseTo(2_000, within(1e-6));
  }

  @Test
  void aRunContinuesItsTimelineAfterARestart() {
    for (long second : List.of(2L, 4L)) {
      beat("run", second, 0.8);
      timelines.save(Set.of());
    }
    start();
    beat("run", 20, 0.8);

    assertThat(slices("run"))
        .extracting(Slice::from)
        .containsExactly(START, START.plusSeconds(2), START.plusSeconds(18));
  }

  @Test
  void aTimelineIsDeletedWithItsRun() {
    beat("kept", 2, 1);
    beat("removed", 2, 1);
    timelines.save(Set.of());
    beat("removed", 4, 1);
    timelines.save(Set.of("removed"));

    assertThat(folder.resolve("timelines").toFile().list()).containsExactly("kept.jsonl");
    assertThat(timelines.of("removed")).isEmpty();
  }

  @Test
  void aFinishedRunStaysInMemoryUntilTheDiskTakesIt() throws IOException {
    Path obstacle = Files.createFile(folder.resolve("timelines"));
    beat("run", 2, 1);
    timelines.save(Set.of());
    timelines.save(Set.of());
    assertThat(slices("run")).hasSize(1);

    Files.delete(obstacle);
    timelines.save(Set.of());
    start();

    assertThat(slices("run")).hasSize(1);
  }
}
