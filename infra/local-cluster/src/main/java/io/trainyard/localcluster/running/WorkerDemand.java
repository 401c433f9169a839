package io.trainyard.localcluster.running;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/** Decides whether the embedded mode needs its worker. For one thread. */
final class WorkerDemand {
  /** This is long enough for a script to send its next command. */
  private static final Duration STOP_AFTER = Duration.ofMinutes(1);

  private final Path file;
  private final Path announcement;
  private final InstantSource clock;
  private Instant until;

  /**
   * @param file exists while the master wants a worker
   * @param announcement counts once, as work that is about to come
   * @param expected whether work is about to come
   */
  WorkerDemand(Path file, Path announcement, InstantSource clock, boolean expected) {
    this.file = file;
    this.announcement = announcement;
    this.clock = clock;
    this.until = expected ? clock.instant().plus(STOP_AFTER) : Instant.MIN;
  }

  enum Action {
    START,
    KEEP,
    STOP
  }

  Action next() {
    if (announcement.toFile().delete() || Files.exists(file)) {
      until = clock.instant().plus(STOP_AFTER);
      return Action.START;
    }
    return clock.instant().isBefore(until) ? Action.KEEP : Action.STOP;
  }
}
