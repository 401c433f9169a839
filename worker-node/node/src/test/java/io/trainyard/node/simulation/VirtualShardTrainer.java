package io.trainyard.node.simulation;

import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.train.merging.AveragedState;
import io.trainyard.engine.train.parallel.Round;
import io.trainyard.engine.train.parallel.ShardMetrics;
import io.trainyard.engine.train.parallel.ShardTrainer;
import io.trainyard.simd.optimizer.OptimizerStep;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Learns shares with a {@link VirtualNetwork}. */
final class VirtualShardTrainer implements ShardTrainer {
  private static final int BATCH = 16;

  private final VirtualNetwork network;
  private final Consumer<Round> compute;

  /**
   * @param compute lets the time for an iteration of a round pass
   */
  VirtualShardTrainer(VirtualNetwork network, Consumer<Round> compute) {
    this.network = network;
    this.compute = compute;
  }

  @Override
  public Optional<ShardMetrics> train(Round round, int share, BooleanSupplier stopped) {
    for (int i = 0; i < round.iterations(); i++) {
      if (i > 0 && stopped.getAsBoolean()) {
        return Optional.empty();
      }
      compute.accept(round);
      network.setLearningRate(round.learningRates().get(i));
      network.learn(round, share);
    }
    return Optional.of(ShardMetrics.ofLosses(new double[round.iterations()]));
  }

  @Override
  public void applyGradient(Round round, FloatArray start) {
    throw new AssertionError("the simulated rounds take local steps");
  }

  @Override
  public AveragedState averagedState() {
    return new AveragedState(network.liveState(), List.of(new OptimizerStep.Group(0, 1, 1, 0)));
  }

  @Override
  public int batchSizeOf(Round round, int iteration) {
    return BATCH;
  }
}
