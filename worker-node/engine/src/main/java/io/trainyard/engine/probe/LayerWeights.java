package io.trainyard.engine.probe;

import io.trainyard.contract.network.Histogram;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.network.NamedParameter;
import io.trainyard.engine.network.NetworkLayer;
import java.nio.FloatBuffer;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The weights of a layer, as a range of the flat parameters. Biases are left out. For batch norm,
 * the weights are its gamma.
 *
 * @param trained false if they never change
 */
record LayerWeights(int offset, int size, boolean trained) {
  /** The histogram and the update ratio of a larger layer come from so many of its weights. */
  static final int MAX_SAMPLE = 4096;

  private static final int BINS = 20;

  /** Steps of this prime reach all rows and columns of a weight evenly. */
  private static final long STRIDE = 1_000_000_007;

  static Optional<LayerWeights> of(NetworkLayer layer) {
    return layer
        .parameter("weight")
        .or(() -> layer.parameter("gamma"))
        .map(weight ->
            new LayerWeights(
                (int) weight.offset(),
                (int)
                    (weight.size()
                        + layer.parameter("recurrentWeight").map(NamedParameter::size).orElse(0L)),
                weight.isTrained() && layer.training().weightRate() > 0));
  }

  /** Copies the same weights in each call. */
  float[] sample(FloatBuffer parameters) {
    float[] sample = new float[Math.min(size, MAX_SAMPLE)];
    int step = (int) (STRIDE % size);
    for (int i = 0, at = 0; i < sample.length; i++) {
      sample[i] = parameters.get(offset + at);
      at += at < size - step ? step : step - size;
    }
    return sample;
  }

  double rootMeanSquare(FloatBuffer gradient) {
    float[] block = new float[Math.min(size, FloatArray.BLOCK)];
    double squares = 0;
    for (int first = 0; first < size; first += block.length) {
      int count = Math.min(block.length, size - first);
      gradient.get(offset + first, block, 0, count);
      for (int i = 0; i < count; i++) {
        squares += (double) block[i] * block[i];
      }
    }
    return Math.sqrt(squares / size);
  }

  static double updateRatio(float[] before, float[] after) {
    FloatArray start = FloatArray.of(before);
    return start.distanceTo(FloatArray.of(after)) / start.norm();
  }

  /** Returns null unless all values are finite. */
  static @Nullable Histogram histogram(float[] values) {
    float min = values[0];
    float max = values[0];
    for (float value : values) {
      min = Math.min(min, value);
      max = Math.max(max, value);
    }
    if (!Float.isFinite(max - min)) {
      return null;
    }
    int[] counts = new int[BINS];
    double scale = max > min ? BINS / (double) (max - min) : 0;
    for (float value : values) {
      counts[Math.min(BINS - 1, (int) ((value - min) * scale))]++;
    }
    return new Histogram(
        LayerProbe.rounded(min),
        LayerProbe.rounded(max),
        IntStream.of(counts)
            .mapToObj(count -> (1000 * count + values.length - 1) / values.length)
            .toList());
  }
}
