package io.trainyard.node.master;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.encoder.EncoderView;
import io.trainyard.engine.runtime.ProcessorSpeed;
import io.trainyard.node.choice.ClusterResources;
import io.trainyard.node.choice.ClusterThreads;
import io.trainyard.node.choice.FreeComputers;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.service.Encoders;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The workers, weights and runs that this master knows. */
public record CurrentResources(
    WorkerRegistry registry, Encoders encoders, Supplier<RunRegistry> runs)
    implements ClusterResources {
  @Override
  public int workers() {
    return registry.countUp();
  }

  @Override
  public ClusterThreads threads() {
    return ClusterThreads.of(registry.up());
  }

  @Override
  public FreeComputers freeComputers() {
    return FreeComputers.of(registry.up());
  }

  @Override
  public double processorSpeed() {
    return ProcessorSpeed.factor();
  }

  @Override
  public Stream<Run> succeededOn(String datasetId) {
    return runs.get()
        .newestFirst()
        .filter(run -> datasetId.equals(run.datasetId()) && run.result() != null);
  }

  @Override
  public boolean isStored(Encoder encoder) {
    return encoders.find(encoder).state() == EncoderView.State.STORED;
  }

  @Override
  public Optional<String> whyUnavailable(Encoder encoder) {
    return encoders.whyUnavailable(encoder);
  }
}
