package io.trainyard.engine.architecture;

import io.trainyard.data.item.Batch;
import io.trainyard.data.item.ItemShape;
import java.nio.DoubleBuffer;
import java.util.Random;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Initialises the first convolution over recordings from the data. Plain random filters respond
 * mostly to the level of a smooth recording, so most of these filters have the mean 0. Each is then
 * scaled so that its outputs on the training items have the mean 0 and the standard deviation 1.
 */
record FilterInitializer(ItemShape item, int kernelSize, Random random) {
  private static final int PATCHES = 1000;

  /** One in this many filters keeps its mean, and so responds to the level. */
  private static final int LEVEL_FILTER_INTERVAL = 4;

  private static final double MIN_DEVIATION = 1e-3;

  /**
   * Returns the biases, followed by the weights with the shape (kernel position, channel, filter).
   */
  float[] parameters(Batch sample, int filters) {
    int[] starts =
        IntStream.generate(() ->
                random.nextInt(sample.items()) * item.size()
                    + random.nextInt(item.length(1) - kernelSize + 1))
            .limit(PATCHES)
            .toArray();
    int size = item.length(0) * kernelSize;
    float[] parameters = new float[filters * (1 + size)];
    for (int filter = 0; filter < filters; filter++) {
      double[] weights = draw(filter % LEVEL_FILTER_INTERVAL == 0);
      double[] outputs =
          IntStream.of(starts)
              .mapToDouble(start -> output(weights, sample.features(), start))
              .toArray();
      double mean = mean(outputs);
      double variance =
          mean(DoubleStream.of(outputs).map(output -> (output - mean) * (output - mean)).toArray());
      double scale = 1 / (Math.sqrt(variance) + MIN_DEVIATION);
      parameters[filter] = (float) (-mean * scale);
      for (int i = 0; i < size; i++) {
        parameters[filters * (1 + i % kernelSize * item.length(0) + i / kernelSize) + filter] =
            (float) (weights[i] * scale);
      }
    }
    return parameters;
  }

  private double[] draw(boolean withLevel) {
    double spread = 1 / Math.sqrt((double) item.length(0) * kernelSize);
    DoubleBuffer weights = DoubleBuffer.allocate(item.length(0) * kernelSize);
    while (weights.hasRemaining()) {
      double[] ofChannel = DoubleStream.generate(random::nextGaussian).limit(kernelSize).toArray();
      double level = withLevel ? 0 : mean(ofChannel);
      DoubleStream.of(ofChannel).forEach(weight -> weights.put((weight - level) * spread));
    }
    return weights.array();
  }

  private double output(double[] weights, float[] items, int start) {
    double sum = 0;
    for (int i = 0; i < weights.length; i++) {
      sum += weights[i] * items[start + i / kernelSize * item.length(1) + i % kernelSize];
    }
    return sum;
  }

  private static double mean(double[] values) {
    return DoubleStream.of(values).reduce(0, Double::sum) / values.length;
  }
}
