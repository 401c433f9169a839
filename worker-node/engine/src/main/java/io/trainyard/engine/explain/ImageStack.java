package io.trainyard.engine.explain;

import io.trainyard.contract.model.LayerImages;
import io.trainyard.engine.network.NetworkLayer;
import java.util.Base64;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.IntStream;

/** Images with the shape (images, height, width, colours), before they are rounded to bytes. */
final class ImageStack {
  private final List<Integer> shape;
  private final float[] values;

  @FunctionalInterface
  interface Pixels {
    double at(int image, int row, int column, int colour);
  }

  ImageStack(int images, int height, int width, int colours, Pixels pixels) {
    this.shape = List.of(images, height, width, colours);
    this.values = new float[images * height * width * colours];
    for (int i = 0; i < values.length; i++) {
      int pixel = i / colours;
      float value =
          (float)
              pixels.at(pixel / width / height, pixel / width % height, pixel % width, i % colours);
      // JSON has no words for what a diverged network computes.
      values[i] = Float.isFinite(value) ? value : 0;
    }
  }

  /** Scales larger images down to {@code maxSide}, by the mean of each block of pixels. */
  static ImageStack reduced(
      int images, int height, int width, int colours, int maxSide, Pixels pixels) {
    int block = (Math.max(height, width) + maxSide - 1) / maxSide;
    Pixels mean =
        (image, row, column, colour) -> {
          int rows = Math.min(block, height - row * block);
          int columns = Math.min(block, width - column * block);
          double sum = 0;
          for (int i = 0; i < rows * columns; i++) {
            sum +=
                pixels.at(image, row * block + i / columns, column * block + i % columns, colour);
          }
          return sum / (rows * columns);
        };
    return new ImageStack(
        images, (height + block - 1) / block, (width + block - 1) / block, colours, mean);
  }

  /** All images of the layer share one scale, which includes 0. */
  LayerImages.Layer of(NetworkLayer layer, int total) {
    DoubleSummaryStatistics range =
        IntStream.range(0, values.length).mapToDouble(i -> values[i]).summaryStatistics();
    double low = Math.min(0, range.getMin());
    double high = Math.max(0, range.getMax());
    byte[] levels = new byte[values.length];
    for (int i = 0; i < levels.length && high > low; i++) {
      levels[i] = (byte) Math.round(255 * (values[i] - low) / (high - low));
    }
    String kind = layer.isOutput() ? NetworkLayer.OUTPUT : layer.spec().keyword();
    return new LayerImages.Layer(
        layer.name(), kind, total, shape, low, high, Base64.getEncoder().encodeToString(levels));
  }
}
