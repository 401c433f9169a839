package io.trainyard.cli.cluster;

import io.trainyard.cli.command.ClusterAccess;
import io.trainyard.localcluster.install.SystemRequirements;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Tells those who ask for several workers what the embedded mode does instead. */
public final class OneWorkerNotice {
  private OneWorkerNotice() {}

  /**
   * The sentence, if it applies.
   *
   * @param workers the value of {@code --workers}
   * @param cluster must be running
   */
  public static Optional<String> of(@Nullable Integer workers, ClusterAccess cluster) {
    return workers != null && workers > 1 && cluster.runsEmbedded()
        ? Optional.of(
            "In the embedded mode, one worker trains on all cores"
                + SystemRequirements.ifClustersRun("; `trainyard up` starts a cluster with several")
                + ".")
        : Optional.empty();
  }
}
