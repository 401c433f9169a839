package io.trainyard.node.choice;

import io.trainyard.contract.encoder.Encoder;
import java.util.Optional;

/** What the cluster has for a new run at the moment. Blocking; safe for use by any thread. */
public interface ClusterResources {
  /** How many workers are up. */
  int workers();

  ClusterThreads threads();

  /** Whether the cluster has the weights. */
  boolean isStored(Encoder encoder);

  /** Why it clearly has no way to get them, as a sentence; empty if it has them or may get them. */
  Optional<String> whyUnavailable(Encoder encoder);
}
