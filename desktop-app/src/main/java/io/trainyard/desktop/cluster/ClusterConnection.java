package io.trainyard.desktop.cluster;

import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.live.LogBuffer;
import java.util.Optional;
import javafx.beans.property.ReadOnlyObjectProperty;

/**
 * The connection to the selected cluster. Use it on the JavaFX thread, which also changes the
 * properties; some methods are safe for any thread.
 */
public interface ClusterConnection {

  ReadOnlyObjectProperty<ConnectionState> state();

  /** The latest state of the cluster, about one second old while connected. */
  ReadOnlyObjectProperty<ClusterSnapshot> snapshot();

  /**
   * The client of the cluster. Its calls block, so use it in tasks. Safe for any thread.
   *
   * @throws io.trainyard.contract.error.TrainyardException MASTER_UNAVAILABLE without a cluster
   */
  TrainyardClient client();

  /** The address of the cluster; empty without one. Safe for any thread. */
  Optional<ClusterAddress> address();

  /** The log lines of all nodes and runs since the connection was made. Safe for any thread. */
  LogBuffer log();

  /** Shows a run that a request returned, without waiting for the next poll. */
  void updateRun(RunView run);

  /** Polls the cluster without waiting for the interval. */
  void refresh();
}
