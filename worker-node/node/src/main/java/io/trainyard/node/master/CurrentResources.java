package io.trainyard.node.master;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.encoder.EncoderView;
import io.trainyard.node.choice.ClusterResources;
import io.trainyard.node.choice.ClusterThreads;
import io.trainyard.node.service.Encoders;
import java.util.Optional;

/** The workers and weights that this master knows. */
public record CurrentResources(WorkerRegistry registry, Encoders encoders)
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
  public boolean isStored(Encoder encoder) {
    return encoders.find(encoder).state() == EncoderView.State.STORED;
  }

  @Override
  public Optional<String> whyUnavailable(Encoder encoder) {
    return encoders.whyUnavailable(encoder);
  }
}
