package io.trainyard.tools.soak;

import java.time.Duration;

/**
 * A fault to inject.
 *
 * @param service the name of the service, such as {@code kafka-2}
 * @param frozen duration of a FREEZE; zero for the other kinds
 */
record PlannedFault(Kind kind, String service, Duration frozen) {

  enum Kind {
    /** {@code kill -KILL}: the process ends at once. */
    KILL,
    /** {@code kill -STOP}, later {@code -CONT}: the process stands still for a time. */
    FREEZE,
    /** {@code kill -TERM}: the process shuts down in an orderly way. */
    TERMINATE
  }
}
