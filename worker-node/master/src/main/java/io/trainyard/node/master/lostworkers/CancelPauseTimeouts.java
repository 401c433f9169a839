package io.trainyard.node.master.lostworkers;

import io.trainyard.node.run.EndReasons;
import io.trainyard.node.run.RunPhase;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Finds owners that did not cancel or pause their run in time. Measures probe time, so nobody is
 * late while this master or the broker is stalled. For one thread.
 */
final class CancelPauseTimeouts {
  static final Duration CANCEL_TIMEOUT = Duration.ofSeconds(15);
  static final Duration PAUSE_TIMEOUT = Duration.ofSeconds(60);

  private final HeartbeatMonitor heartbeats;
  private final Map<String, StopRequest> stopRequests = new HashMap<>();

  private record StopRequest(
      int attempt, RunPhase.Intent intent, HeartbeatMonitor.ProbeTime since) {
    boolean isSameRequest(StopRequest other) {
      return attempt == other.attempt
          && intent == other.intent
          && since.period() == other.since.period();
    }
  }

  CancelPauseTimeouts(HeartbeatMonitor heartbeats) {
    this.heartbeats = heartbeats;
  }

  void retain(Collection<String> runIds) {
    stopRequests.keySet().retainAll(runIds);
  }

  /**
   * Returns the reason to take the attempt from its owner; empty if it is not late.
   *
   * @param saving whether the owner stores a checkpoint, for which a cancel waits as a pause does
   */
  Optional<String> findExpired(String runId, RunPhase.Owned owned, boolean saving) {
    if (owned.intent() == RunPhase.Intent.RUN) {
      stopRequests.remove(runId);
      return Optional.empty();
    }
    StopRequest now = new StopRequest(owned.attempt(), owned.intent(), heartbeats.probeTime());
    StopRequest first =
        stopRequests.merge(runId, now, (old, next) -> old.isSameRequest(next) ? old : next);
    Duration passed = heartbeats.probeTimeSince(first.since());
    return switch (owned.intent()) {
      case CANCEL ->
          expired(passed, saving ? PAUSE_TIMEOUT : CANCEL_TIMEOUT, EndReasons.CANCEL_TIMEOUT);
      case PAUSE -> expired(passed, PAUSE_TIMEOUT, EndReasons.PAUSE_TIMEOUT);
      case RUN -> Optional.empty();
    };
  }

  private static Optional<String> expired(Duration passed, Duration limit, String why) {
    // The count started at the last probe before the request.
    return passed.compareTo(limit.plus(ProbeScheduler.INTERVAL)) >= 0
        ? Optional.of(why)
        : Optional.empty();
  }
}
