package io.trainyard.node.choice;

import io.trainyard.contract.encoder.Encoder;
import java.util.Optional;

/** What the cluster has for a new run at the moment. Blocking; safe for use by any thread. */
public interface ClusterResources {
  int workers();

  ClusterThreads threads();

  boolean isStored(Encoder encoder);

  /** Returns why the encoder's weights clearly cannot be fetched, or empty if they may be. */
  Optional<String> whyUnavailable(Encoder encoder);
}
