package io.trainyard.node.simulation;

import io.trainyard.contract.run.Checkpoint;
import java.util.HashSet;
import java.util.Set;

/** The checkpoint store that all simulated workers share. */
public final class VirtualCheckpointStore {
  private final Set<String> whole = new HashSet<>();
  private boolean away;

  /** Makes the store unavailable until {@link #reconnect}. */
  public void disconnect() {
    away = true;
  }

  public void reconnect() {
    away = false;
  }

  public boolean isUnavailable() {
    return away;
  }

  /** Damages a checkpoint, so that it cannot be read. */
  public void damage(Checkpoint checkpoint) {
    whole.remove(checkpoint.blobId());
  }

  public boolean verifies(Checkpoint checkpoint) {
    return whole.contains(checkpoint.blobId());
  }

  void put(Checkpoint checkpoint) {
    whole.add(checkpoint.blobId());
  }
}
