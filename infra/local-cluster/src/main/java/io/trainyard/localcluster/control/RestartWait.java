package io.trainyard.localcluster.control;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.supervise.ServiceStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;

/** Ends the wait for a service that does not come back, which its supervisor never gives up. */
final class RestartWait {
  private static final int MAX_RESTARTS = 2;
  private static final Duration LONGEST = Duration.ofMinutes(10);

  private final InstantSource clock;
  private final Instant deadline;
  private final Map<String, Integer> restartsBefore = new HashMap<>();

  RestartWait(InstantSource clock) {
    this.clock = clock;
    this.deadline = clock.instant().plus(LONGEST);
  }

  void check(ServiceStatus awaited) {
    int before = restartsBefore.computeIfAbsent(awaited.name(), _ -> awaited.restarts());
    boolean keepsFailing = awaited.why() != null && awaited.restarts() >= before + MAX_RESTARTS;
    if (keepsFailing || clock.instant().isAfter(deadline)) {
      throw new LocalClusterException(
          "%s is not ready: it %s. See `trainyard status` and `trainyard doctor`."
              .formatted(
                  awaited.name(), awaited.why() == null ? "does not answer" : awaited.why()));
    }
  }
}
