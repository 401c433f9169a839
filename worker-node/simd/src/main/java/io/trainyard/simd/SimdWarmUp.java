package io.trainyard.simd;

import io.trainyard.simd.optimizer.Adam;
import io.trainyard.simd.optimizer.OptimizerStep;
import io.trainyard.simd.tile.GemmTile;
import java.nio.FloatBuffer;
import java.util.List;

/**
 * Makes the JVM compile the kernels of dense layers in advance, because compiling them takes as
 * long as hundreds of training steps.
 */
public final class SimdWarmUp {
  private static final int STEPS = 40;

  private SimdWarmUp() {}

  /** Trains a tiny network for a few steps. It requires {@link SimdAvailability}. Thread-safe. */
  public static void run() {
    // These sizes exercise every kind of tile.
    int units = GemmTile.WIDTH + GemmTile.NARROW;
    int batchSize = GemmTile.WIDTH;
    int parameterCount = (units + 1) * (units + 4 * GemmTile.HEIGHT);
    SimdNetworkBuilder builder =
        new SimdNetworkBuilder(FloatBuffer.allocate(parameterCount), List.of(units));
    builder.addDense(units, false);
    builder.addActivation(Activation.SELU);
    builder.addDense(4 * GemmTile.HEIGHT, true);
    SimdNetwork network = builder.build(new Splitter.CallingThread());
    var buffers =
        new SimdNetwork.TrainingBuffers(
            FloatBuffer.allocate(2 * parameterCount), FloatBuffer.allocate(parameterCount));
    var adam = new Adam(0.9, 0.999, 1e-8, 1);
    var step =
        new OptimizerStep(
            adam, 0.001, 0, 0, 0, List.of(new OptimizerStep.Group(0, parameterCount, 1, 0)), 1);
    for (int i = 0; i < STEPS; i++) {
      network.trainStep(
          new float[batchSize * units], batchSize, i, (item, logits) -> {}, step, buffers);
    }
  }
}
