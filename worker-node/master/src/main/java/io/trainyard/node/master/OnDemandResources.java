package io.trainyard.node.master;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.node.choice.ClusterResources;
import io.trainyard.node.choice.ClusterThreads;
import io.trainyard.node.choice.FreeComputers;
import io.trainyard.node.run.Run;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The resources of a computer whose worker starts only when there is work. They are those of a
 * local cluster on the same computer, so that both choose the same models.
 *
 * @param limit the threads of this computer
 */
public record OnDemandResources(ClusterResources current, int limit) implements ClusterResources {
  private static final int WORKERS_OF_A_LOCAL_CLUSTER = 2;

  @Override
  public int workers() {
    return WORKERS_OF_A_LOCAL_CLUSTER;
  }

  @Override
  public ClusterThreads threads() {
    return current.workers() == 0 ? new ClusterThreads(limit, limit) : current.threads();
  }

  @Override
  public FreeComputers freeComputers() {
    return FreeComputers.NONE;
  }

  @Override
  public double processorSpeed() {
    return current.processorSpeed();
  }

  @Override
  public Stream<Run> succeededOn(String datasetId) {
    return current.succeededOn(datasetId);
  }

  @Override
  public boolean isStored(Encoder encoder) {
    return current.isStored(encoder);
  }

  @Override
  public Optional<String> whyUnavailable(Encoder encoder) {
    return current.whyUnavailable(encoder);
  }
}
