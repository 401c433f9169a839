package io.trainyard.node.choice;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.node.run.Run;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A cluster with two free workers and a network, until a test changes it. For one thread. */
public final class FakeResources implements ClusterResources {
  public final Set<Encoder> stored = EnumSet.noneOf(Encoder.class);
  public final List<Run> succeeded = new ArrayList<>();
  public boolean offline;
  public FreeComputers free = FreeComputers.NONE;
  int workers = 2;
  double speed = 1;
  ClusterThreads threads = new ClusterThreads(2, 2);

  public RunSettings settings() {
    return new RunSettings(this);
  }

  @Override
  public int workers() {
    return workers;
  }

  @Override
  public ClusterThreads threads() {
    return threads;
  }

  @Override
  public FreeComputers freeComputers() {
    return free;
  }

  @Override
  public double processorSpeed() {
    return speed;
  }

  @Override
  public Stream<Run> succeededOn(String datasetId) {
    return succeeded.stream();
  }

  @Override
  public boolean isStored(Encoder encoder) {
    return stored.contains(encoder);
  }

  @Override
  public Optional<String> whyUnavailable(Encoder encoder) {
    return offline && !isStored(encoder)
        ? Optional.of("No " + encoder.key() + ".")
        : Optional.empty();
  }
}
