package io.trainyard.node.choice;

import io.trainyard.contract.internal.layers.LayerPreset;
import io.trainyard.data.item.ItemShape;
import java.util.stream.Stream;

/** The widths of the default CNN for small pictures, from the quickest to the most accurate. */
enum ConvnetSize {
  SMALL(LayerPreset.CONVNET_SMALL.text(), 0),
  LARGE(LayerPreset.CONVNET_LARGE.text(), 0.5),
  WIDE(LayerPreset.convnet(48, 128, 256), 1),
  WIDER(LayerPreset.convnet(64, 192, 256), 1.4),
  WIDEST(LayerPreset.convnet(96, 256, 384), 2.5);

  /** The stages take pictures up to this side; larger ones are halved first. */
  static final int MAX_SIDE = 40;

  private static final int ITEMS_FOR_LARGE = 10_000;
  private static final String THIN_STAGE = "conv 16, maxpool 2, batchnorm, relu, ";

  private final String text;
  private final double minLength;

  ConvnetSize(String text, double minLength) {
    this.text = text;
    this.minLength = minLength;
  }

  static ConvnetSize usualFor(long items) {
    return items >= ITEMS_FOR_LARGE ? LARGE : SMALL;
  }

  /** With fewer epochs, the next smaller network gives a better model in the same time. */
  double minEpochs(int usualEpochs) {
    return minLength * usualEpochs;
  }

  /** Takes the side of a square of the same area, so that a narrow picture keeps enough rows. */
  String layers(ItemShape picture) {
    double side = Math.sqrt(picture.length(0) * picture.length(1));
    if (side > MAX_SIDE) {
      String front = "whiten stride 2, relu, " + (side > 2 * MAX_SIDE ? THIN_STAGE : "");
      return text.replace("whiten, relu, ", front);
    }
    return Stream.of(LayerPreset.values())
        .filter(preset -> preset.text().equals(text))
        .map(LayerPreset::key)
        .findFirst()
        .orElse(text);
  }
}
