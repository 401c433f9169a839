package io.trainyard.tools.soak;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.process.ProcessIdentity;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.Set;

/** Sends signals to processes of the cluster, and remembers which are frozen. Thread-safe. */
final class ProcessSignals {
  private final Set<ProcessIdentity> frozen = new LinkedHashSet<>();

  void kill(ProcessIdentity process) {
    process.findAlive().ifPresent(ProcessHandle::destroyForcibly);
  }

  void terminate(ProcessIdentity process) {
    send("TERM", process);
  }

  synchronized void freeze(ProcessIdentity process) {
    frozen.add(process);
    send("STOP", process);
  }

  synchronized void thaw(ProcessIdentity process) {
    if (frozen.remove(process)) {
      send("CONT", process);
    }
  }

  synchronized void thawAll() {
    Set.copyOf(frozen).forEach(this::thaw);
  }

  /** Never signals another process that has reused the pid. */
  private static void send(String signal, ProcessIdentity process) {
    if (process.findAlive().isEmpty()) {
      return;
    }
    try {
      Process kill =
          new ProcessBuilder("kill", "-" + signal, Long.toString(process.pid()))
              .redirectErrorStream(true)
              .start();
      String output = new String(kill.getInputStream().readAllBytes(), UTF_8).strip();
      if (kill.waitFor() != 0 && process.findAlive().isPresent()) {
        throw new LocalClusterException("kill -" + signal + " " + process.pid() + ": " + output);
      }
    } catch (IOException e) {
      throw new LocalClusterException(
          "The soak needs the command kill: " + e.getMessage() + ".", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LocalClusterException("Sending a signal was interrupted.", e);
    }
  }
}
