package io.trainyard.engine.architecture;

import io.trainyard.contract.internal.layers.LayerSpec;
import io.trainyard.data.item.Batch;
import io.trainyard.engine.network.TensorShape;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.apache.commons.math3.linear.Array2DRowRealMatrix;
import org.apache.commons.math3.linear.EigenDecomposition;

/**
 * Computes the filters of the layer {@code whiten} (Page, 2019): the principal components of all
 * 2x2 patches, each scaled to a variance of 1. Neighbouring pixels are nearly equal, so without
 * this the first convolution needs many steps to learn their small differences. Each filter is
 * followed by its negative, so that a ReLU loses nothing.
 */
record WhiteningFilters(TensorShape picture) {
  private static final int SIDE = LayerSpec.Whiten.SIZE;
  private static final int MAX_PATCHES = 100_000;

  /** This share of a pixel's variance keeps the filters from magnifying noise without limit. */
  private static final double REGULARIZATION = 5e-4;

  /** The variance of rounding to a byte. It is all that pictures of a single colour have. */
  private static final double MIN_VARIANCE = 1 / (12.0 * 255 * 255);

  /** Returns the biases, followed by the weights with the shape (filter, channel, 2, 2). */
  float[] parameters(Batch sample) {
    int size = picture.channels() * SIDE * SIDE;
    double[] mean = new double[size];
    Array2DRowRealMatrix covariance = new Array2DRowRealMatrix(covariance(sample, mean), false);
    double floor = Math.max(MIN_VARIANCE, REGULARIZATION * covariance.getTrace() / size);
    EigenDecomposition components = new EigenDecomposition(covariance);
    float[] parameters = new float[2 * size * (1 + size)];
    for (int filter = 0; filter < 2 * size; filter++) {
      double[] direction = components.getEigenvector(filter / 2).toArray();
      double scale =
          (filter % 2 == 0 ? 1 : -1)
              / Math.sqrt(Math.max(0, components.getRealEigenvalue(filter / 2)) + floor);
      for (int i = 0; i < size; i++) {
        parameters[filter] -= (float) (scale * direction[i] * mean[i]);
        parameters[(2 + filter) * size + i] = (float) (scale * direction[i]);
      }
    }
    return parameters;
  }

  private double[][] covariance(Batch sample, double[] mean) {
    int size = mean.length;
    int[] offsets =
        IntStream.range(0, size)
            .map(i ->
                (i / (SIDE * SIDE) * picture.height() + i / SIDE % SIDE) * picture.width()
                    + i % SIDE)
            .toArray();
    int[] starts = starts(sample.items());
    float[] pixels = sample.features();
    Arrays.setAll(
        mean,
        i ->
            IntStream.of(starts)
                .mapToDouble(start -> pixels[start + offsets[i]])
                .average()
                .orElseThrow());
    double[][] covariance = new double[size][size];
    for (int i = 0; i < size; i++) {
      for (int j = 0; j <= i; j++) {
        double sum = 0;
        for (int start : starts) {
          sum += (pixels[start + offsets[i]] - mean[i]) * (pixels[start + offsets[j]] - mean[j]);
        }
        covariance[i][j] = sum / starts.length;
        covariance[j][i] = covariance[i][j];
      }
    }
    return covariance;
  }

  /** Returns the first pixel of evenly spread patches. */
  private int[] starts(int items) {
    int across = picture.width() - 1;
    int perItem = (picture.height() - 1) * across;
    int all = items * perItem;
    int count = Math.min(all, MAX_PATCHES);
    return IntStream.range(0, count)
        .map(i -> (int) ((long) i * all / count))
        .map(patch ->
            patch / perItem * (int) picture.size()
                + patch % perItem / across * picture.width()
                + patch % across)
        .toArray();
  }
}
