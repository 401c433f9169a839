package io.trainyard.node.service;

import io.trainyard.contract.cluster.WorkerExit;
import io.trainyard.contract.cluster.WorkerList;

public interface Workers {
  WorkerList list();

  void reportExit(String workerId, WorkerExit exit);
}
