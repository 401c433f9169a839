package io.trainyard.contract.model;

import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;

/** The filters of a network's first layers, or the activations of each layer, as small images. */
public record LayerImages(List<Layer> layers) {
  public LayerImages {
    layers = List.copyOf(layers);
  }

  /**
   * The images of one layer.
   *
   * @param name as in the table of layers
   * @param kind as in the table of layers
   * @param total the number of its filters, channels or units, of which only the first have images
   * @param shape (images, height, width, colours), with 1 or 3 colours. A unit is a single pixel
   * @param low the value for which the byte 0 stands
   * @param high the value for which the byte 255 stands
   * @param bytes one for each value in the order of the shape, in base64
   */
  public record Layer(
      String name,
      String kind,
      int total,
      List<Integer> shape,
      double low,
      double high,
      String bytes) {
    public Layer {
      shape = List.copyOf(shape);
    }

    /** Decodes the bytes. */
    public double[] values() {
      byte[] levels = Base64.getDecoder().decode(bytes);
      return IntStream.range(0, levels.length)
          .mapToDouble(i -> low + (high - low) * (levels[i] & 0xFF) / 255)
          .toArray();
    }
  }
}
