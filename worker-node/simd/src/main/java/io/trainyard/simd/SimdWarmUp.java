package io.trainyard.simd;

import io.trainyard.simd.optimizer.OptimizerStep;
import io.trainyard.simd.tile.GemmTile;
import java.nio.FloatBuffer;
import java.util.List;

/**
 * Makes the JVM compile the innermost loops of dense layers, which takes as long as hundreds of
 * steps.
 */
public final class SimdWarmUp {
  private static final int STEPS = 40;

  private SimdWarmUp() {}

  /** Needs {@link SimdAvailability}. Thread-safe. */
  public static void run() {
    // These sizes take tiles of each kind.
    int units = GemmTile.WIDTH + GemmTile.NARROW;
    int items = GemmTile.WIDTH;
    int count = (units + 1) * (units + 4 * GemmTile.HEIGHT);
    SimdNetworkBuilder layers = new SimdNetworkBuilder(FloatBuffer.allocate(count), List.of(units));
    layers.addDense(units, false);
    layers.addActivation(SmoothActivation.SELU);
    layers.addDense(4 * GemmTile.HEIGHT, true);
    SimdNetwork network = layers.build(new Splitter.CallingThread());
    var memory =
        new SimdNetwork.TrainingBuffers(
            FloatBuffer.allocate(2 * count), FloatBuffer.allocate(count));
    var adam = new OptimizerStep.Adam(0.9, 0.999, 1e-8, 1);
    var step =
        new OptimizerStep(adam, 0.001, 0, 0, 0, List.of(new OptimizerStep.Group(0, count, 1)));
    for (int i = 0; i < STEPS; i++) {
      network.trainStep(new float[items * units], items, i, (item, output) -> {}, step, memory);
    }
  }
}
