package io.trainyard.node.monitor;

import static io.trainyard.node.monitor.Observations.START;
import static io.trainyard.node.monitor.Observations.WELL;
import static io.trainyard.node.monitor.Observations.at;
import static io.trainyard.node.monitor.Observations.worker;
import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.cluster.LoadHistory;
import io.trainyard.contract.cluster.LoadHistory.Sample;
import io.trainyard.contract.cluster.WorkerView;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LoadRecorderTest {
  @TempDir Path folder;
  private LoadRecorder recorder;

  @BeforeEach
  void start() {
    recorder = new LoadRecorder("host", folder.resolve("load.jsonl"));
  }

  private LoadHistory history(String name, boolean ofComputer, int hours) {
    EventLog events = new EventLog(ZoneOffset.UTC, folder.resolve("events.jsonl"), START);
    return recorder.history(name, ofComputer, hours, recorder.lastLook().orElseThrow(), events);
  }

  private LoadHistory ofService(String name) {
    return history(name, false, 1);
  }

  private LoadHistory ofComputer(String name, int hours) {
    return history(name, true, hours);
  }

  private List<LoadHistory.Gap> gapsOf(String computer, int hours) {
    return Objects.requireNonNull(ofComputer(computer, hours).period()).gaps();
  }

  private static LoadHistory.Gap gap(long from, long to) {
    return new LoadHistory.Gap(START.plusSeconds(from), START.plusSeconds(to));
  }

  @Test
  void joinsTheFiguresOfTheSupervisorTheMasterAndTheHeartbeats() {
    recorder.add(at(0));
    recorder.add(at(10, worker("laptop", "UP", WELL)));
    Instant then = START.plusSeconds(10);

    assertThat(ofService("kafka-1").samples())
        .endsWith(new Sample(then, 0.1, 200L, 300L, null, 3.0, 5e3));
    assertThat(ofService("master-1").samples())
        .endsWith(new Sample(then, 0.25, null, null, 2.0, 5.0, null));
    assertThat(ofComputer("laptop", 1).samples())
        .containsExactly(new Sample(then, 0.5, 4_000L, WELL.freeDiskBytes(), 0.0, 20.0, null));
    assertThat(ofComputer("host", 1).samples()).hasSize(2);
  }

  @Test
  void keepsADayOfMeansAndForgetsWhatHasGone() {
    recorder.add(at(0, worker("laptop", "UP", WELL)));
    LongStream.range(1, 1_500).forEach(minute -> recorder.add(at(60 * minute)));

    assertThat(ofComputer("host", 1).samples()).hasSize(61);
    assertThat(ofComputer("host", 24).samples())
        .hasSizeBetween(720, 721)
        .allMatch(sample -> Objects.equals(sample.processor(), 0.5));
    assertThat(gapsOf("host", 24)).isEmpty();
    assertThat(ofComputer("laptop", 48).samples()).isEmpty();
  }

  @Test
  void aRestartKeepsTheSamplesAndLeavesAGapInBothRanges() {
    LongStream.of(0, 10, 20).forEach(second -> recorder.add(at(second)));
    recorder.save();
    start();
    LongStream.of(32, 42).forEach(second -> recorder.add(at(second)));

    assertThat(ofComputer("host", 1).samples()).hasSize(5);
    assertThat(gapsOf("host", 1)).containsExactly(gap(20, 32));
    assertThat(gapsOf("host", 24)).containsExactly(gap(20, 32));
  }

  @Test
  void aClockThatIsBrieflyWrongDeletesNoSamples() {
    LongStream.of(0, 10, -9_000, -8_990, 20, 900_000, 900_010, 30)
        .forEach(second -> recorder.add(at(second)));
    assertThat(recorder.lastLook()).contains(START.plusSeconds(900_010));

    LongStream.rangeClosed(4, 63).forEach(step -> recorder.add(at(10 * step)));

    assertThat(recorder.lastLook()).contains(START.plusSeconds(630));
    assertThat(ofComputer("host", 1).samples().get(0).at()).isBefore(START.plusSeconds(30));
  }

  @Test
  void oldEventsAreDeletedOnlyByASteadyClock() {
    EventLog events = new EventLog(ZoneOffset.UTC, folder.resolve("events.jsonl"), START);
    events.connect("laptop", START);
    Instant later = START.plusSeconds(40 * 86_400);

    events.forgetOld(later);
    assertThat(events.list().events()).isEmpty();
    events.forgetOld(START);
    assertThat(events.list().events()).hasSize(1);

    LongStream.rangeClosed(0, 120).forEach(look -> events.forgetOld(later.plusSeconds(5 * look)));
    assertThat(events.since(START)).isEmpty();
  }

  @Test
  void sleepAndAnAbsentComputerAreGaps() {
    WorkerView laptop = worker("laptop", "UP", WELL);
    Stream.of(at(0, laptop), at(10), at(20, laptop), at(500, laptop)).forEach(recorder::add);

    assertThat(gapsOf("host", 1)).containsExactly(gap(20, 500));
    assertThat(gapsOf("laptop", 1)).containsExactly(gap(0, 20), gap(20, 500));
  }
}
