package io.trainyard.node.simulation;

import io.trainyard.contract.journal.JournalEvent.AttemptLost;
import io.trainyard.contract.journal.Owner;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Checks that attempts of dead owners are lost in time if a master is working, and only then. Uses
 * the times of heartbeats, claims and process starts.
 */
final class LostWorkerTimingCheck {
  /** Seven probes, two seconds apart; the first may be delayed as much as any record. */
  private static final long MIN_SILENCE =
      Duration.ofSeconds(12).minus(SimulatedCluster.MAX_HEARTBEAT_DELAY).toNanos();

  private static final long CHECK_INTERVAL = Duration.ofSeconds(2).toNanos();

  /** With faults the master's own appends may be lost, and it repeats them after 9 s. */
  private static final long MAX_SILENCE_WITH_FAULTS = Duration.ofSeconds(60).toNanos();

  private static final long MAX_SILENCE = Duration.ofSeconds(30).toNanos();

  /** The time that a working master needs to react. */
  private static final Duration REACTION_TIME = Duration.ofSeconds(2);

  private static final long SETTLE_TIME = Duration.ofSeconds(12).toNanos();

  private final SimulatedCluster cluster;
  private final UptimeTracker<MasterHost> workingMasters;
  private final UptimeTracker<MasterHost> receivingMasters;
  private final Consumer<String> fail;
  private final Map<String, ClaimedAttempt> claimedAttempts = new HashMap<>();
  private final Map<Owner, Long> lastHeartbeats = new HashMap<>();
  private final Map<Long, Owner> owners = new HashMap<>();

  private record ClaimedAttempt(Owner owner, int attempt, long claimedAt) {
    boolean isOf(int number, Owner other) {
      return attempt == number && owner.equals(other);
    }
  }

  LostWorkerTimingCheck(
      SimulatedCluster cluster, UptimeTracker<MasterHost> uptimeTracker, Consumer<String> fail) {
    this.cluster = cluster;
    this.workingMasters = uptimeTracker;
    this.receivingMasters =
        UptimeTracker.of(cluster.time(), cluster.masters(), MasterHost::receivesHeartbeats);
    this.fail = fail;
    check();
  }

  void onClaim(String runId, int attempt, Owner owner) {
    claimedAttempts.put(runId, new ClaimedAttempt(owner, attempt, cluster.time().now()));
  }

  void onClose(String runId) {
    claimedAttempts.remove(runId);
  }

  void onHeartbeat(Owner owner) {
    lastHeartbeats.put(owner, cluster.time().now());
  }

  /**
   * I10: an owner does not count as silent if it has just sent a heartbeat or claimed the run, or
   * if its heartbeats could not arrive. Checked when the master decides, with the heartbeats it had
   * received by then, because others may still be on their way.
   */
  void onEviction(ReceivedHeartbeats received, AttemptLost event) {
    ClaimedAttempt claimedAttempt = claimedAttempts.get(event.runId());
    long since =
        claimedAttempt != null && claimedAttempt.isOf(event.attempt(), event.owner())
            ? claimedAttempt.claimedAt()
            : 0;
    long silent =
        Math.min(
            received.silence(event.owner(), since),
            receivingMasters.sinceLongBreak(received.master()) + UptimeTracker.RESOLUTION_NANOS);
    if (silent < MIN_SILENCE) {
      fail.accept(
          "I10: after " + toMillis(silent) + " ms " + received.master() + " appends " + event);
    }
  }

  private long lastSignOfLife(Owner owner, @Nullable ClaimedAttempt claimedAttempt) {
    return Math.max(
        lastHeartbeats.getOrDefault(owner, 0L),
        claimedAttempt == null ? 0 : claimedAttempt.claimedAt());
  }

  private static long toMillis(long nanos) {
    return nanos / 1_000_000;
  }

  /** I14: a silent owner does not keep its run. */
  private void check() {
    long limit = cluster.isFaultless() ? MAX_SILENCE : MAX_SILENCE_WITH_FAULTS;
    for (Map.Entry<String, ClaimedAttempt> entry : Map.copyOf(claimedAttempts).entrySet()) {
      long silent =
          cluster.time().now() - lastSignOfLife(entry.getValue().owner(), entry.getValue());
      if (silent > limit && workingMasters.uptime() > limit) {
        fail.accept(
            "I14: " + entry + " still owns the run after a silence of " + toMillis(silent) + " ms");
        claimedAttempts.remove(entry.getKey());
      }
    }
    cluster.time().after(Duration.ofNanos(CHECK_INTERVAL), this::check);
  }

  /** I14: when a newer process of a worker starts, the attempts of the older one are lost. */
  void onProcessStart(long pid, Owner newer) {
    owners.put(pid, newer);
    expectLost(
        "although a newer process has started",
        held ->
            held.workerId().equals(newer.workerId()) && held.incarnation() < newer.incarnation());
  }

  /** I14: when a supervisor reports the end of a process, its attempts are lost. */
  void onExitReported(long pid) {
    Optional.ofNullable(owners.get(pid))
        .ifPresent(dead -> expectLost("although its end was reported", dead::equals));
  }

  private void expectLost(String why, Predicate<Owner> gone) {
    if (!cluster.isFaultless() || workingMasters.uptime() < SETTLE_TIME) {
      return;
    }
    Map<String, ClaimedAttempt> before = Map.copyOf(claimedAttempts);
    cluster
        .time()
        .after(
            REACTION_TIME,
            () ->
                before.forEach((runId, claimedAttempt) -> {
                  if (gone.test(claimedAttempt.owner())
                      && claimedAttempt.equals(claimedAttempts.get(runId))
                      && workingMasters.uptime() > SETTLE_TIME) {
                    fail.accept(
                        "I14: " + runId + " is still owned by " + claimedAttempt + " " + why);
                  }
                }));
  }
}
