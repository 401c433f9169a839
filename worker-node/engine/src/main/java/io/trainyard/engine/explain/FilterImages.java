package io.trainyard.engine.explain;

import io.trainyard.contract.internal.layers.LayerSpec;
import io.trainyard.contract.model.LayerImages;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.network.NamedParameter;
import io.trainyard.engine.network.NetworkLayer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Draws the weights of the layer that receives a picture, in the colours of its pixels. */
public record FilterImages(NetworkLayout layout, FloatArray parameters) {
  private static final int MAX_FILTERS = 64;
  private static final int MAX_SIDE = 32;

  /** Returns no layers unless a convolution or a dense layer receives the pixels. */
  public LayerImages images() {
    List<NetworkLayer> weighted =
        layout
            .description()
            .allLayers()
            .filter(layer -> layer.parameter("weight").isPresent())
            .toList();
    NetworkLayer first = weighted.get(0);

    List<LayerImages.Layer> layers = new ArrayList<>();
    if (first.convolution().isPresent() && first.input().isPicture()) {
      int size = first.convolution().orElseThrow().size();
      layers.add(draw(first, size, size, kernels(first)));
      if (first.spec() instanceof LayerSpec.Whiten whiten && follows(weighted.get(1), first)) {
        layers.add(throughWhitening(weighted.get(1), kernels(first), whiten.stride()));
      }
    } else if (first.spec() instanceof LayerSpec.Dense
        && first.input().size() == layout.itemShape().size()) {
      layers.add(
          draw(
              first, layout.itemShape().length(0), layout.itemShape().length(1), templates(first)));
    }
    return new LayerImages(layers);
  }

  private static boolean follows(NetworkLayer next, NetworkLayer whitening) {
    return next.spec() instanceof LayerSpec.Conv && next.input().equals(whitening.output());
  }

  private LayerImages.Layer draw(
      NetworkLayer layer, int height, int width, ImageStack.Pixels pixels) {
    int total = layer.output().channels();
    int colours = layout.itemShape().pictureChannels();
    return ImageStack.reduced(
            Math.min(MAX_FILTERS, total), height, width, colours, MAX_SIDE, pixels)
        .of(layer, total);
  }

  private ImageStack.Pixels kernels(NetworkLayer layer) {
    float[] weights = weights(layer);
    int size = layer.convolution().orElseThrow().size();
    int channels = layer.input().channels();
    return (filter, row, column, channel) ->
        weights[((filter * channels + channel) * size + row) * size + column];
  }

  /** Each unit of a dense layer has a weight for each pixel. */
  private ImageStack.Pixels templates(NetworkLayer layer) {
    float[] weights = weights(layer);
    int[] order = layout.featureOrder();
    int[] inputs = new int[order.length];
    IntStream.range(0, order.length).forEach(input -> inputs[order[input]] = input);
    int width = layout.itemShape().length(1);
    int colours = layout.itemShape().pictureChannels();
    return (unit, row, column, colour) ->
        weights[unit * inputs.length + inputs[(row * width + column) * colours + colour]];
  }

  /**
   * Convolves the first learned filters with the whitening filters, which shows them as pixels.
   * This leaves out the activation between the two.
   */
  private LayerImages.Layer throughWhitening(
      NetworkLayer layer, ImageStack.Pixels whitening, int stride) {
    ImageStack.Pixels learned = kernels(layer);
    int size = layer.convolution().orElseThrow().size();
    int patch = LayerSpec.Whiten.SIZE;
    ImageStack.Pixels combined =
        (filter, row, column, colour) -> {
          double sum = 0;
          for (int i = 0; i < layer.input().channels() * size * size; i++) {
            int y = row - i / size % size * stride;
            int x = column - i % size * stride;
            if (y >= 0 && y < patch && x >= 0 && x < patch) {
              int channel = i / size / size;
              sum +=
                  learned.at(filter, i / size % size, i % size, channel)
                      * whitening.at(channel, y, x, colour);
            }
          }
          return sum;
        };
    int side = (size - 1) * stride + patch;
    return draw(layer, side, side, combined);
  }

  /** Copies the weights of the filters that are drawn. */
  private float[] weights(NetworkLayer layer) {
    NamedParameter weight = layer.parameter("weight").orElseThrow();
    int filters = layer.output().channels();
    long count = weight.size() / filters * Math.min(MAX_FILTERS, filters);
    return parameters.slice((int) weight.offset(), (int) count).toArray();
  }
}
