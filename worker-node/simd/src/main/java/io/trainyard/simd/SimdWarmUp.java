package io.trainyard.simd;

import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Makes the JVM compile the layers before the first batch; until then, they are fifty times slower.
 * Thread-safe.
 */
public final class SimdWarmUp {
  private static final int PASSES = 1_000;
  private static final AtomicBoolean STARTED = new AtomicBoolean();

  private SimdWarmUp() {}

  /** Runs small layers until the JVM compiles them: a second or two, the first time only. */
  public static void run() {
    if (STARTED.getAndSet(true)) {
      return;
    }
    ConvolutionLayers layers = new ConvolutionLayers(1, 14, 14, List.of(32, 32));
    float[] parameters = random(layers.parameters());
    float[] input = random(layers.inputs());
    float[] output = new float[layers.outputs()];
    float[] gradient = new float[layers.parameters()];
    for (int pass = 0; pass < PASSES; pass++) {
      layers.forward(parameters, input, 1, output);
      layers.backward(parameters, output, 1, gradient);
    }
  }

  /** With zeros, the backward pass would skip everything. */
  private static float[] random(int length) {
    SplittableRandom random = new SplittableRandom(length);
    float[] numbers = new float[length];
    for (int i = 0; i < length; i++) {
      numbers[i] = (float) random.nextDouble(-1, 1);
    }
    return numbers;
  }
}
