package io.trainyard.node.choice;

import io.trainyard.contract.internal.layers.LayerPreset;
import io.trainyard.data.item.ItemShape;
import java.util.List;
import java.util.stream.Stream;

/** The widths of the default CNN for small pictures, from the quickest to the most accurate. */
enum ConvnetSize {
  SMALL(LayerPreset.CONVNET_SMALL.text()),
  LARGE(LayerPreset.CONVNET_LARGE.text()),
  WIDE(LayerPreset.convnet(48, 128, 256)),
  WIDER(LayerPreset.convnet(64, 192, 256)),
  WIDEST(LayerPreset.convnet(96, 256, 384));

  /** The stages take pictures up to this side; larger ones are halved first. */
  static final int MAX_SIDE = 40;

  private static final int ITEMS_FOR_LARGE = 10_000;
  private static final String THIN_STAGE = "conv 16, maxpool 2, batchnorm, relu, ";

  /** In units of the usual epochs: for the usual size, for the next wider one, and so on. */
  private static final List<Double> MIN_LENGTHS = List.of(0.5, 1.0, 1.4, 2.5, 4.0);

  private final String text;

  ConvnetSize(String text) {
    this.text = text;
  }

  static ConvnetSize usualFor(long items) {
    return items >= ITEMS_FOR_LARGE ? LARGE : SMALL;
  }

  /** With fewer epochs, the next smaller network gives a better model in the same time. */
  double minEpochs(long items, int usualEpochs) {
    List<ConvnetSize> sizes = List.of(values());
    int wider = sizes.indexOf(this) - sizes.indexOf(usualFor(items));
    return wider < 0 ? 0 : MIN_LENGTHS.get(wider) * usualEpochs;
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
