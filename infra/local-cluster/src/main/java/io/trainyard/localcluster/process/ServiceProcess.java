package io.trainyard.localcluster.process;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** A running or exited process of a service. Thread-safe. */
public interface ServiceProcess {
  long pid();

  boolean isAlive();

  /** Is valid only after the process has exited. */
  int exitCode();

  /** The processor time used so far. Empty if the system does not report it. */
  Optional<Duration> cpuTime();

  void terminate();

  void kill();

  @FunctionalInterface
  interface Starter {
    ServiceProcess start(LaunchSpec launchSpec) throws IOException;
  }
}
