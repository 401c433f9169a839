package io.trainyard.simd.featuremap;

import io.trainyard.simd.GradientReceiver;
import io.trainyard.simd.Layer;
import io.trainyard.simd.Matrix;

/**
 * Converts between (channels, height, width), the order of the network's input and of a dense
 * layer's input, and a {@link FeatureMap}.
 */
public final class ChannelOrderLayer implements Layer {
  private final FeatureMap map;
  private final boolean toMap;
  private final Matrix channelsFirst = new Matrix();
  private final Matrix channelsLast = new Matrix();

  private ChannelOrderLayer(FeatureMap map, boolean toMap) {
    this.map = map;
    this.toMap = toMap;
  }

  public static ChannelOrderLayer toChannelsLast(FeatureMap output) {
    return new ChannelOrderLayer(output, true);
  }

  public static ChannelOrderLayer flatten(FeatureMap input) {
    return new ChannelOrderLayer(input, false);
  }

  @Override
  public int outputSize() {
    return toMap ? map.size() : map.pixels() * map.channels();
  }

  @Override
  public long heapFloats(int batchSize) {
    return 2L * batchSize * map.size();
  }

  @Override
  public Matrix forward(Matrix input, Pass pass) {
    return convert(input, toMap, pass);
  }

  @Override
  public Matrix backward(Matrix gradOutput, Pass pass, GradientReceiver receiver) {
    return convert(gradOutput, !toMap, pass);
  }

  private Matrix convert(Matrix source, boolean toLast, Pass pass) {
    Matrix result = (toLast ? channelsLast : channelsFirst).reserve(pass.batchSize(), map.size());
    pass.forEachItem(
        4L * map.size(),
        item -> {
          if (toLast) {
            transpose(source.row(item), map.pixels(), 1, result.row(item), 1, map.stride());
          } else {
            transpose(source.row(item), 1, map.stride(), result.row(item), map.pixels(), 1);
          }
        });
    return result;
  }

  private void transpose(
      float[] source,
      int sourceChannel,
      int sourcePixel,
      float[] result,
      int resultChannel,
      int resultPixel) {
    int pixels = map.pixels();
    int channels = map.channels();
    for (int channel = 0; channel < channels; channel++) {
      for (int pixel = 0; pixel < pixels; pixel++) {
        result[channel * resultChannel + pixel * resultPixel] =
            source[channel * sourceChannel + pixel * sourcePixel];
      }
    }
  }
}
