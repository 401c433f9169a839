package io.trainyard.node.master.lostworkers;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.telemetry.Heartbeat;
import io.trainyard.node.master.ManualTimer;
import io.trainyard.node.master.TestHeartbeat;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class HeartbeatMonitorTest {
  private static final Owner WORKER = new Owner("worker-1", 40);
  private static final long CLAIMED_AT = 50;
  private static final Duration INTERVAL = ProbeScheduler.INTERVAL;

  private final ManualTimer timer = new ManualTimer();
  private final HeartbeatMonitor heartbeatMonitor = new HeartbeatMonitor("me", timer);
  private long probe;

  @Test
  void workerIsSilentAfterSevenProbesWithoutHeartbeat() {
    passProbes(3);
    heartbeat(WORKER);
    passProbes(HeartbeatMonitor.SILENT_PROBES - 1);
    assertThat(isSilent()).isFalse();

    passProbes(1);
    assertThat(isSilent()).isTrue();
  }

  @Test
  void eachHeartbeatRestartsTheCount() {
    for (int i = 0; i < 10; i++) {
      passProbes(HeartbeatMonitor.SILENT_PROBES - 1);
      heartbeat(WORKER);
    }

    assertThat(isSilent()).isFalse();
  }

  @Test
  void workerThatNeverSentAHeartbeatIsSilentToo() {
    passProbes(HeartbeatMonitor.SILENT_PROBES);

    assertThat(isSilent()).isTrue();
  }

  @Test
  void probesSentBeforeTheClaimWasReadDoNotCount() {
    passProbesAt(CLAIMED_AT - 1, HeartbeatMonitor.SILENT_PROBES + 5);
    passProbes(HeartbeatMonitor.SILENT_PROBES - 1);
    assertThat(isSilent()).isFalse();

    passProbes(1);
    assertThat(isSilent()).isTrue();
  }

  @Test
  void heartbeatBeforeTheClaimDoesNotShortenTheCount() {
    heartbeat(WORKER);
    passProbesAt(CLAIMED_AT - 1, 20);
    passProbes(HeartbeatMonitor.SILENT_PROBES - 1);

    assertThat(isSilent()).isFalse();
  }

  @Test
  void heartbeatWithoutJournalDoesNotCount() {
    heartbeat(WORKER);
    for (int i = 0; i < HeartbeatMonitor.SILENT_PROBES; i++) {
      passProbes(1);
      heartbeatMonitor.onHeartbeat(heartbeatOf(WORKER, true));
    }

    assertThat(isSilent()).isTrue();
  }

  @Test
  void heartbeatsOfAnOlderProcessDoNotCountForTheOwner() {
    Owner olderProcess = new Owner(WORKER.workerId(), WORKER.incarnation() - 1);
    for (int i = 0; i < HeartbeatMonitor.SILENT_PROBES; i++) {
      passProbes(1);
      heartbeat(olderProcess);
    }

    assertThat(isSilent()).isTrue();
    assertThat(heartbeatMonitor.isSilent(olderProcess, CLAIMED_AT)).isFalse();
  }

  @Test
  void nobodyIsSilentAfterTheMasterWasStalled() {
    heartbeat(WORKER);
    passProbes(HeartbeatMonitor.SILENT_PROBES - 1);
    timer.pass(Duration.ofSeconds(60));
    passProbes(HeartbeatMonitor.SILENT_PROBES - 1);
    assertThat(isSilent()).isFalse();
    assertThat(heartbeatMonitor.gaps()).isEqualTo(1);

    heartbeat(WORKER);
    passProbes(3);
    assertThat(isSilent()).isFalse();
  }

  @Test
  void brokerOutageRestartsAllCounts() {
    heartbeat(WORKER);
    passProbes(HeartbeatMonitor.SILENT_PROBES - 1);
    timer.pass(HeartbeatMonitor.MAX_PROBE_GAP);

    for (int i = 1; i < HeartbeatMonitor.SILENT_PROBES; i++) {
      passProbes(1);
      assertThat(isSilent()).as("after %s probes", i).isFalse();
    }
    passProbes(1);
    assertThat(isSilent()).isTrue();
  }

  @Test
  void probeSentBeforeAStallDoesNotCountIfItReturnsAfterIt() {
    heartbeat(WORKER);
    passProbes(3);
    heartbeatMonitor.onProbeSent(++probe);
    timer.pass(Duration.ofSeconds(14));
    returnProbe(CLAIMED_AT);
    timer.pass(Duration.ofMillis(500));
    heartbeatMonitor.onProbeSent(++probe);
    returnProbe(CLAIMED_AT);

    passProbes(HeartbeatMonitor.SILENT_PROBES - 2);
    assertThat(isSilent()).isFalse();

    passProbes(1);
    assertThat(isSilent()).isTrue();
  }

  @Test
  void nobodyIsSilentWhileProbesDoNotReturn() {
    passProbes(HeartbeatMonitor.SILENT_PROBES);
    timer.pass(HeartbeatMonitor.MAX_PROBE_GAP);
    assertThat(isSilent()).isTrue();

    timer.pass(Duration.ofMillis(1));
    assertThat(isSilent()).isFalse();
  }

  @Test
  void countStopsWithoutProbes() {
    heartbeat(WORKER);
    passProbes(HeartbeatMonitor.SILENT_PROBES - 1);
    timer.pass(Duration.ofHours(1));

    assertThat(isSilent()).isFalse();
  }

  @Test
  void probesOfOtherMastersAndRepeatedProbesDoNotCount() {
    heartbeat(WORKER);
    passProbes(1);
    for (int i = 0; i < 20; i++) {
      timer.pass(Duration.ofSeconds(1));
      heartbeatMonitor.onHeartbeat(new Heartbeat.Probe("other", i, CLAIMED_AT, Instant.EPOCH));
      heartbeatMonitor.onHeartbeat(new Heartbeat.Probe("me", probe, CLAIMED_AT, Instant.EPOCH));
    }

    assertThat(isSilent()).isFalse();
  }

  @Test
  void probeTimeAdvancesWithProbesAndRestartsAfterAGap() {
    passProbes(1);
    HeartbeatMonitor.ProbeTime probeTime = heartbeatMonitor.probeTime();
    passProbes(5);
    assertThat(heartbeatMonitor.probeTimeSince(probeTime)).isEqualTo(INTERVAL.multipliedBy(5));

    timer.pass(Duration.ofSeconds(60));
    passProbes(1);
    assertThat(heartbeatMonitor.probeTimeSince(probeTime)).isZero();
  }

  private boolean isSilent() {
    return heartbeatMonitor.isSilent(WORKER, CLAIMED_AT);
  }

  private void passProbes(int count) {
    passProbesAt(CLAIMED_AT, count);
  }

  private void passProbesAt(long foldedOffset, int count) {
    for (int i = 0; i < count; i++) {
      timer.pass(INTERVAL);
      heartbeatMonitor.onProbeSent(++probe);
      returnProbe(foldedOffset);
    }
  }

  private void returnProbe(long foldedOffset) {
    heartbeatMonitor.onHeartbeat(new Heartbeat.Probe("me", probe, foldedOffset, Instant.EPOCH));
  }

  private void heartbeat(Owner owner) {
    heartbeatMonitor.onHeartbeat(heartbeatOf(owner, false));
  }

  private static Heartbeat heartbeatOf(Owner owner, boolean withoutJournal) {
    return TestHeartbeat.of(owner).withoutJournal(withoutJournal).build();
  }
}
