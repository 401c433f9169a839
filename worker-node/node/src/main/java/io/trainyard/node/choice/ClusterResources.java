package io.trainyard.node.choice;

import io.trainyard.contract.encoder.Encoder;
import java.util.Optional;

/** What the cluster has for a new run at the moment. Blocking; safe for use by any thread. */
public interface ClusterResources {
  int workers();

  ClusterThreads threads();

  boolean isStored(Encoder encoder);

  /** Why it clearly has no way to get them, as a sentence; empty if it has them or may get them. */
  Optional<String> whyUnavailable(Encoder encoder);
}
