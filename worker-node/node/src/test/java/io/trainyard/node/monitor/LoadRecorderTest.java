package io.trainyard.node.monitor;

import static io.trainyard.node.monitor.Observations.START;
import static io.trainyard.node.monitor.Observations.WELL;
import static io.trainyard.node.monitor.Observations.at;
import static io.trainyard.node.monitor.Observations.worker;
import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.cluster.LoadHistory.Sample;
import java.time.Instant;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class LoadRecorderTest {
  private final LoadRecorder recorder = new LoadRecorder("host");

  @Test
  void joinsTheFiguresOfTheSupervisorTheMasterAndTheHeartbeats() {
    recorder.add(at(0));
    recorder.add(at(10, worker("laptop", "UP", WELL)));
    Instant then = START.plusSeconds(10);

    assertThat(recorder.ofService("kafka-1").samples())
        .endsWith(new Sample(then, 0.1, 200L, 300L, null, 3.0, 5e3));
    assertThat(recorder.ofService("master-1").samples())
        .endsWith(new Sample(then, 0.25, null, null, 2.0, 5.0));
    assertThat(recorder.ofComputer("laptop").samples())
        .containsExactly(new Sample(then, 0.5, 4_000L, WELL.freeDiskBytes(), 0.0, 20.0));
    assertThat(recorder.ofComputer("host").samples()).hasSize(2);
  }

  @Test
  void keepsAnHourAndForgetsWhatHasGone() {
    recorder.add(at(0, worker("laptop", "UP", WELL)));
    LongStream.range(1, 2_000)
        .forEach(tick -> recorder.add(at(5 * tick, worker("laptop", "LOST", WELL))));

    assertThat(recorder.ofComputer("host").samples()).hasSize(361);
    assertThat(recorder.ofComputer("laptop").samples()).isEmpty();
  }
}
