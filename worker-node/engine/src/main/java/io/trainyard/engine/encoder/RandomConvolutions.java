package io.trainyard.engine.encoder;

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
record RandomConvolutions(OnnxGraph graph, int channels, Random random) {
  static final int KERNELS = 64;
  static final int LENGTH = 9;
  static final int FEATURES_OF_KERNEL = 4;

  /** So many kernels compete for the largest output at each step. */
  private static final int RIVALS = 8;

  private static final int MAX_CHANNELS_OF_KERNEL = 9;

  /** In units of the mean size of a kernel's output. */
  private static final double THRESHOLD_SPREAD = 0.8;

  /** Where a recording is flat, these biases decide comparisons, and not the rounding. */
  private static final double BIAS_SPREAD = 1e-5;

  /** Keeps the logarithm of a flat recording's output near that of a quiet one. */
  private static final float MIN_SIZE = 1e-3f;

  /**
   * Adds {@value #KERNELS} new kernels.
   *
   * @param series items x channels x steps
   * @return tensors of items x kernels: the share of steps above a threshold, the share of steps at
   *     which it beats its rivals, the mean size of its output, and its peak
   */
  List<String> features(String series, int dilation) {
    String outputs = convolved(series, dilation);
    String size = overTime("ReduceMean", graph.apply("Abs", outputs));
    String shares = graph.floats(List.of(KERNELS, 1), normal(KERNELS, THRESHOLD_SPREAD));
    return Stream.of(
            shareOfSteps(graph.apply("Greater", outputs, graph.apply("Mul", size, shares))),
            graph.apply("Sqrt", shareOfSteps(wins(outputs))),
            graph.apply("Log", graph.apply("Add", size, graph.scalar(MIN_SIZE))),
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
            graph.floats(List.of(KERNELS), normal(KERNELS, BIAS_SPREAD))),
        OnnxAttribute.of("dilations", new long[] {dilation}),
        OnnxAttribute.of("pads", new long[] {padding, padding}));
  }

  /** It looks at a few channels, most often at one, and has the mean 0 in each. */
  private float[] kernel() {
    int most = Math.min(channels, MAX_CHANNELS_OF_KERNEL);
    int used = (int) StrictMath.pow(most + 1, random.nextDouble());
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
    String groups = graph.reshape(outputs, 0, KERNELS / RIVALS, RIVALS, -1);
    return graph.apply("Equal", groups, graph.apply("ReduceMax", groups, graph.integers(2)));
  }

  private String shareOfSteps(String truths) {
    return overTime("ReduceMean", graph.cast(truths, TensorType.FLOAT));
  }

  private String overTime(String reduction, String tensor) {
    return graph.apply(reduction, tensor, graph.integers(-1));
  }

  private float[] normal(int count, double spread) {
    float[] numbers = new float[count];
    for (int i = 0; i < count; i++) {
      numbers[i] = (float) (spread * random.nextGaussian());
    }
    return numbers;
  }
}
