package io.trainyard.desktop.shell;

import io.trainyard.desktop.cluster.ClusterConnection;
import io.trainyard.desktop.cluster.ConnectionState;
import org.jspecify.annotations.Nullable;

/**
 * What the user has asked for before a cluster answers, such as adding dropped files. Use it on the
 * JavaFX thread.
 */
final class WaitingAction {
  private final ClusterConnection connection;
  private final Runnable startCluster;
  private @Nullable Runnable action;
  private boolean started;

  WaitingAction(ClusterConnection connection, Runnable startCluster) {
    this.connection = connection;
    this.startCluster = startCluster;
  }

  /** Replaces what has been waiting. */
  void set(Runnable next) {
    action = next;
    started = false;
  }

  boolean isWaiting() {
    return action != null;
  }

  /** Runs the action if a cluster answers. If there is none, starts one, but only once. */
  void proceed() {
    Runnable waiting = action;
    if (waiting == null) {
      return;
    }
    if (connection.state().get() instanceof ConnectionState.NoCluster) {
      if (!started) {
        started = true;
        startCluster.run();
      }
    } else if (connection.snapshot().get().cluster() != null) {
      action = null;
      waiting.run();
    }
  }
}
