package io.trainyard.localcluster.supervise;

import io.trainyard.localcluster.process.ServiceProcess;
import io.trainyard.localcluster.supervise.ServiceStatus.State;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

sealed interface ServiceState {
  /** Not started yet, because other services must be ready first. */
  record Waiting() implements ServiceState {}

  /** Its process runs but is not ready yet. */
  record Starting(ServiceProcess child, Instant since) implements Running {}

  record Up(ServiceProcess child, Instant since) implements Running {}

  /** Its process runs but no longer answers readiness checks. */
  record Silent(ServiceProcess child, Instant since) implements Running {}

  /** Its process has exited, or could not start, and is restarted at the given time. */
  record Restarting(Instant at, String why, @Nullable Integer exitCode) implements ServiceState {}

  /** Asked to shut down. Killed at the given time if it still runs then. */
  record Stopping(ServiceProcess child, Instant killAt, boolean killed) implements Running {}

  /** Stopped. Does not start again by itself. */
  record Down() implements ServiceState {}

  sealed interface Running extends ServiceState {
    ServiceProcess child();
  }

  default Optional<ServiceProcess> process() {
    return this instanceof Running running ? Optional.of(running.child()) : Optional.empty();
  }

  /** Returns the state as users and JSON see it. */
  default State reported() {
    return switch (this) {
      case Waiting _ -> State.WAITING;
      case Starting _ -> State.STARTING;
      case Up _ -> State.UP;
      case Silent _ -> State.SILENT;
      case Restarting _ -> State.RESTARTING;
      case Stopping _ -> State.STOPPING;
      default -> State.DOWN;
    };
  }
}
