package io.trainyard.node.choice;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.node.run.Run;
import java.util.Optional;
import java.util.stream.Stream;

/** What the cluster has for a new run at the moment. Blocking; safe for use by any thread. */
public interface ClusterResources {
  int workers();

  ClusterThreads threads();

  FreeComputers freeComputers();

  /**
   * Returns the {@link io.trainyard.engine.runtime.ProcessorSpeed} of the master, which stands for
   * all computers.
   */
  double processorSpeed();

  /** Returns the runs that have succeeded on a dataset, the newest first. */
  Stream<Run> succeededOn(String datasetId);

  boolean isStored(Encoder encoder);

  /** Returns why the encoder's weights clearly cannot be fetched, or empty if they may be. */
  Optional<String> whyUnavailable(Encoder encoder);
}
