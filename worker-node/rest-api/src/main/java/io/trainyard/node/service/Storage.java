package io.trainyard.node.service;

import io.trainyard.contract.cluster.StorageReport;

/** What takes the space in the cluster's store. Blocking; thread-safe. */
public interface Storage {
  StorageReport report();

  /** Deletes the encoders that no run uses, and returns what is left. */
  StorageReport free();
}
