package io.trainyard.desktop.cluster;

import io.trainyard.desktop.preferences.DesktopSettings;
import java.util.Optional;

/** Finds the selected cluster. Blocking, so do not use it on the JavaFX thread. */
public interface ClusterFinder {
  /** The translated name of the local cluster. */
  String localClusterName();

  /** Empty if the local cluster is selected but not running. */
  Optional<ClusterAddress> find(DesktopSettings settings);

  /** Whether the local cluster is selected and is stopping, so that it will not answer any more. */
  boolean isStopping(DesktopSettings settings);

  /** Returns the state to show while {@link #find} finds nothing. */
  ConnectionState.NoCluster absence();
}
