package io.trainyard.localcluster.supervise;

import io.trainyard.localcluster.Service;

/** Called for each process that starts or exits, on the supervisor's thread. Must not block. */
public interface ChildProcessListener {
  void started(Service service, long pid);

  void ended(Service service, long pid, int exitCode);

  /** The process has exited and its service was removed from the cluster. */
  default void removed(Service service, long pid) {}
}
