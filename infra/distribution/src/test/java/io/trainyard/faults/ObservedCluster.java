package io.trainyard.faults;

import io.trainyard.acceptance.TestCluster;
import io.trainyard.client.TrainyardClient;

/** A local cluster with access to its processes and its master. */
interface ObservedCluster {
  TestCluster cluster();

  ClusterProcesses processes();

  TrainyardClient client();

  String token();
}
