package io.trainyard.node.master.lostworkers;

import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.telemetry.Heartbeat;
import io.trainyard.node.time.MonotonicTimer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Finds silent workers from the records of the heartbeats topic. Silence is measured in this
 * master's own probes, which take the same way as heartbeats: if probes do not return either, no
 * worker counts as silent. For one thread.
 */
public final class HeartbeatMonitor {
  /** A worker is silent after this many probes without a heartbeat: 14 s with a probe every 2 s. */
  static final int SILENT_PROBES = 7;

  /** After a longer interval between probes, all counts restart: Kafka or this master stalled. */
  static final Duration MAX_PROBE_GAP = Duration.ofSeconds(5);

  /** Limits the probes whose sending time is remembered. */
  private static final int MAX_IN_FLIGHT = 100;

  private final String masterId;
  private final MonotonicTimer timer;
  private final Deque<ReturnedProbe> probes = new ArrayDeque<>();
  private final NavigableMap<Long, Long> sentAt = new TreeMap<>();
  private final Map<Owner, Long> lastHeartbeats = new HashMap<>();
  private long recordsRead;
  private long newestProbe = -1;
  private long lastProbeAt;
  private long lastProbeSentAt;
  private ProbeTime probeTime = new ProbeTime(0, 0);
  private volatile long gaps;

  /**
   * A probe that was read back.
   *
   * @param position its position among all records read
   * @param appliedOffset the journal offset that this master had reached when it sent the probe
   */
  private record ReturnedProbe(long position, long appliedOffset) {}

  /**
   * A point in probe time, which advances with each returned probe and restarts after a gap.
   *
   * @param period the number of gaps before it
   */
  record ProbeTime(long period, long nanos) {}

  /** Ignores probes of other masters, so {@code masterId} must be unique to this process. */
  public HeartbeatMonitor(String masterId, MonotonicTimer timer) {
    this.masterId = masterId;
    this.timer = timer;
  }

  /** Must be called before each probe is sent. */
  public void onProbeSent(long number) {
    sentAt.put(number, timer.nanoTime());
    if (sentAt.size() > MAX_IN_FLIGHT) {
      sentAt.pollFirstEntry();
    }
  }

  public void onHeartbeat(Heartbeat heartbeat) {
    recordsRead++;
    if (heartbeat instanceof Heartbeat.OfWorker worker) {
      if (!worker.withoutJournal()) {
        lastHeartbeats.put(worker.owner(), recordsRead);
      }
    } else if (heartbeat instanceof Heartbeat.Probe probe
        && probe.masterId().equals(masterId)
        && probe.number() > newestProbe) {
      onProbeReturned(probe);
    }
  }

  private void onProbeReturned(Heartbeat.Probe probe) {
    long at = timer.nanoTime();
    long passed = at - lastProbeAt;
    // The first probe that returns after a stall may have been sent before it.
    long sent = sentAt.getOrDefault(probe.number(), at);
    boolean stalled = Math.max(passed, sent - lastProbeSentAt) > MAX_PROBE_GAP.toNanos();
    boolean first = newestProbe < 0;
    newestProbe = probe.number();
    lastProbeAt = at;
    lastProbeSentAt = sent;
    sentAt.headMap(newestProbe, true).clear();
    if (first || stalled) {
      gaps = first ? 0 : gaps + 1;
      probes.clear();
      probeTime = new ProbeTime(probeTime.period() + 1, 0);
    } else {
      probeTime = new ProbeTime(probeTime.period(), probeTime.nanos() + passed);
    }
    probes.addLast(new ReturnedProbe(recordsRead, probe.foldedOffset()));
    if (probes.size() > SILENT_PROBES) {
      probes.removeFirst();
    }
    long oldest = probes.getFirst().position();
    lastHeartbeats.values().removeIf(position -> position < oldest);
  }

  /**
   * Returns whether enough probes have returned since the owner's claim and its last heartbeat.
   *
   * @param claimedAt the journal offset of the claim
   */
  boolean isSilent(Owner owner, long claimedAt) {
    boolean stalled = timer.nanoTime() - lastProbeAt > MAX_PROBE_GAP.toNanos();
    if (probes.size() < SILENT_PROBES || stalled) {
      return false;
    }
    ReturnedProbe oldest = probes.getFirst();
    return oldest.appliedOffset() >= claimedAt
        && oldest.position() > lastHeartbeats.getOrDefault(owner, -1L);
  }

  ProbeTime probeTime() {
    return probeTime;
  }

  /** Returns the probe time since then; zero if there was a gap in between. */
  Duration probeTimeSince(ProbeTime then) {
    return then.period() == probeTime.period()
        ? Duration.ofNanos(probeTime.nanos() - then.nanos())
        : Duration.ZERO;
  }

  /** The number of gaps so far. Safe for use by any thread. */
  public long gaps() {
    return gaps;
  }
}
