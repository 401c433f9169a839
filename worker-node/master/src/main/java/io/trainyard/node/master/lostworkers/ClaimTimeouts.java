package io.trainyard.node.master.lostworkers;

import io.trainyard.contract.journal.JournalEvent.ClaimExpired;
import io.trainyard.node.run.RunPhase;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.time.MonotonicTimer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds opened attempts that no worker has claimed in time. For one thread. */
public final class ClaimTimeouts {
  static final Duration CLAIM_TIMEOUT = Duration.ofSeconds(15);

  private final MonotonicTimer timer;
  private final Map<String, OpenSince> openSince = new HashMap<>();

  private record OpenSince(int attempt, long since) {}

  public ClaimTimeouts(MonotonicTimer timer) {
    this.timer = timer;
  }

  /** The ClaimExpired events to append now, by the time since this master saw the attempts. */
  public List<ClaimExpired> findExpired(RunRegistry registry) {
    openSince.keySet().retainAll(registry.dispatched());
    List<ClaimExpired> expired = new ArrayList<>();
    for (String runId : registry.dispatched()) {
      if (!(registry.find(runId).orElseThrow().phase() instanceof RunPhase.Open phase)) {
        openSince.remove(runId);
      } else if (isExpired(runId, phase.attempt())) {
        expired.add(new ClaimExpired(runId, phase.attempt()));
      }
    }
    return expired;
  }

  private boolean isExpired(String runId, int attempt) {
    long now = timer.nanoTime();
    OpenSince since =
        openSince.merge(
            runId,
            new OpenSince(attempt, now),
            (old, next) -> old.attempt() == attempt ? old : next);
    return now - since.since() > CLAIM_TIMEOUT.toNanos();
  }
}
