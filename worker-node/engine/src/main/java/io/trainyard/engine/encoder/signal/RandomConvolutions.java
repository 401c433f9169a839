package io.trainyard.engine.encoder.signal;

import io.trainyard.engine.graph.OnnxAttribute;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.graph.TensorType;
import java.nio.FloatBuffer;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Adds random kernels to a graph, and pools their outputs over time, after ROCKET, MiniRocket and
 * Hydra (Dempster et al., 2020, 2021 and 2023). The algorithms of {@link Random} are specified, so
 * every Java draws the same kernels.
 */
public record RandomConvolutions(OnnxGraph graph, int channels, Random random) {
  public static final int KERNELS = 64;
  public static final int LENGTH = 9;
  public static final int FEATURES_OF_KERNEL = 4;

  /**
   * The kernels compete in groups of this size for the largest output at each step, as in Hydra.
   */
  private static final int GROUP_SIZE = 8;

  private static final int MAX_CHANNELS_OF_KERNEL = 9;

  /**
   * The standard deviation of the thresholds, in units of the mean magnitude of a kernel's output.
   */
  private static final double THRESHOLD_DEVIATION = 0.8;

  /** Where a recording is flat, tiny biases decide the comparisons, so that rounding does not. */
  private static final double BIAS_DEVIATION = 1e-5;

  /** Keeps the logarithm of a flat recording's output near that of a quiet one. */
  private static final float MIN_MAGNITUDE = 1e-3f;

  /**
   * Adds {@value #KERNELS} new kernels.
   *
   * @param series a tensor of shape (items, channels, steps)
   * @return four tensors of shape (items, kernels), from the fraction of steps above a threshold,
   *     the fraction of steps at which a kernel wins in its group, the mean magnitude of its
   *     output, and its maximum
   */
  public List<String> features(String series, int dilation) {
    String outputs = convolved(series, dilation);
    String magnitude = overTime("ReduceMean", graph.apply("Abs", outputs));
    String thresholdFactors =
        graph.floats(List.of(KERNELS, 1), normal(KERNELS, THRESHOLD_DEVIATION));
    return Stream.of(
            fractionOfSteps(
                graph.apply("Greater", outputs, graph.apply("Mul", magnitude, thresholdFactors))),
            graph.apply("Sqrt", fractionOfSteps(wins(outputs))),
            graph.apply("Log", graph.apply("Add", magnitude, graph.scalar(MIN_MAGNITUDE))),
            graph.apply("Sqrt", graph.apply("Abs", overTime("ReduceMax", outputs))))
        .map(feature -> graph.apply("Flatten", feature))
        .toList();
  }

  /** The padding is the mean of the training data, so the ends show the level of a recording. */
  private String convolved(String series, int dilation) {
    FloatBuffer weights = FloatBuffer.allocate(KERNELS * channels * LENGTH);
    while (weights.hasRemaining()) {
      weights.put(kernel());
    }
    long padding = (long) dilation * (LENGTH / 2);
    return graph.add(
        "Conv",
        List.of(
            series,
            graph.floats(List.of(KERNELS, channels, LENGTH), weights.array()),
            graph.floats(List.of(KERNELS), normal(KERNELS, BIAS_DEVIATION))),
        OnnxAttribute.of("dilations", new long[] {dilation}),
        OnnxAttribute.of("pads", new long[] {padding, padding}));
  }

  /** Draws a kernel that reads a few channels, most often one, and has the mean 0 in each. */
  private float[] kernel() {
    int maxChannels = Math.min(channels, MAX_CHANNELS_OF_KERNEL);
    int used = (int) StrictMath.pow(maxChannels + 1, random.nextDouble());
    float[] kernel = new float[channels * LENGTH];
    for (int i = 0; i < used; i++) {
      float[] weights = normal(LENGTH, 1 / Math.sqrt(used * LENGTH));
      double mean =
          IntStream.range(0, LENGTH).mapToDouble(at -> weights[at]).reduce(0, Double::sum) / LENGTH;
      int first = random.nextInt(channels) * LENGTH;
      for (int at = 0; at < LENGTH; at++) {
        kernel[first + at] += (float) (weights[at] - mean);
      }
    }
    return kernel;
  }

  private String wins(String outputs) {
    String groups = graph.reshape(outputs, 0, KERNELS / GROUP_SIZE, GROUP_SIZE, -1);
    return graph.apply("Equal", groups, graph.apply("ReduceMax", groups, graph.integers(2)));
  }

  private String fractionOfSteps(String mask) {
    return overTime("ReduceMean", graph.cast(mask, TensorType.FLOAT));
  }

  private String overTime(String reduction, String tensor) {
    return graph.apply(reduction, tensor, graph.integers(-1));
  }

  private float[] normal(int count, double deviation) {
    float[] values = new float[count];
    for (int i = 0; i < count; i++) {
      values[i] = (float) (deviation * random.nextGaussian());
    }
    return values;
  }
}
