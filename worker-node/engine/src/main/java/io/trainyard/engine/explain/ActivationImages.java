package io.trainyard.engine.explain;

import io.trainyard.contract.internal.layers.LayerSpec;
import io.trainyard.contract.model.LayerImages;
import io.trainyard.engine.network.NetworkDescription;
import io.trainyard.engine.network.NetworkLayer;
import io.trainyard.engine.network.TensorShape;
import java.util.Map;
import java.util.stream.Stream;

/** Draws what each layer of a network makes of one item. */
public final class ActivationImages {
  private static final int MAX_CHANNELS = 16;
  private static final int MAX_UNITS = 256;
  private static final int MAX_SIDE = 32;

  private ActivationImages() {}

  /**
   * Leaves out the layers that do not change their input, and those without outputs of their own.
   */
  public static LayerImages of(NetworkDescription network, Map<String, float[]> outputs) {
    return new LayerImages(
        network
            .allLayers()
            .filter(layer ->
                !(layer.spec() instanceof LayerSpec.Dropout
                    || layer.spec() instanceof LayerSpec.Flatten))
            .flatMap(layer ->
                Stream.ofNullable(outputs.get(layer.name())).map(values -> draw(layer, values)))
            .toList());
  }

  private static LayerImages.Layer draw(NetworkLayer layer, float[] values) {
    TensorShape shape = layer.output();
    // A sequence is drawn as one row for each channel.
    int height = shape.isPicture() ? shape.height() : 1;
    int width = (int) shape.positions() / height;
    int images = Math.min(shape.channels(), shape.isVector() ? MAX_UNITS : MAX_CHANNELS);
    ImageStack.Pixels pixels =
        (image, row, column, colour) -> values[(image * height + row) * width + column];
    return ImageStack.reduced(images, height, width, 1, MAX_SIDE, pixels)
        .of(layer, shape.channels());
  }
}
