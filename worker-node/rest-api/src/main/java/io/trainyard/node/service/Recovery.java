package io.trainyard.node.service;

import io.trainyard.contract.cluster.Leftovers;
import io.trainyard.contract.cluster.RecoveryReport;

/** Deals with stored data whose records are lost. Blocks, for minutes at worst. */
public interface Recovery {
  Leftovers leftovers();

  /** Lists only the models of unknown runs and the manifests. Waits for no other call. */
  Leftovers unlisted();

  /** Registers the models and datasets among the leftovers, and deletes nothing. */
  RecoveryReport recover();

  /** Deletes the leftovers that are older than an hour, and returns what it has deleted. */
  Leftovers prune();
}
