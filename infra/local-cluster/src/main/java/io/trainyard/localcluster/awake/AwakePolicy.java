package io.trainyard.localcluster.awake;

import io.trainyard.contract.cluster.ComputerView;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** Decides whether this computer must stay awake. For one thread. */
final class AwakePolicy {
  /** Stays awake this long after work, because an idle computer could sleep between two runs. */
  static final Duration AFTER_WORK = Duration.ofMinutes(1);

  /** Stays awake this long in an outage, because a sleeping computer would not notice its end. */
  static final Duration MAX_OUTAGE = Duration.ofMinutes(10);

  private final Optional<String> joinedAs;
  private final InstantSource clock;
  private Instant lastWork = Instant.MIN;
  private Instant until = Instant.MIN;

  /**
   * @param joinedAs the name of this computer in the cluster of another one; empty if the master
   *     runs here, which every computer that trains needs
   */
  AwakePolicy(Optional<String> joinedAs, InstantSource clock) {
    this.joinedAs = joinedAs;
    this.clock = clock;
  }

  void observe(List<ComputerView> computers) {
    if (computers.stream().anyMatch(this::needsThisComputer)) {
      lastWork = clock.instant();
      until = lastWork.plus(AFTER_WORK);
    }
  }

  /** A computer has a run while it owns one or helps with one, also by encoding or with folds. */
  private boolean needsThisComputer(ComputerView computer) {
    return computer.runId() != null && joinedAs.map(computer.name()::equals).orElse(true);
  }

  /** Notes that the master does not answer. */
  void observeOutage() {
    Instant now = clock.instant();
    if (mustStayAwake() && now.isBefore(lastWork.plus(MAX_OUTAGE))) {
      until = now.plus(AFTER_WORK);
    }
  }

  boolean mustStayAwake() {
    return clock.instant().isBefore(until);
  }
}
