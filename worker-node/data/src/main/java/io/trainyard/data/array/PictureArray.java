package io.trainyard.data.array;

import io.trainyard.contract.codec.Words;
import io.trainyard.data.picture.file.RgbPixels;
import java.io.IOException;
import java.util.Arrays;

/**
 * The pictures of an array.
 *
 * @param white the value of white, 1 or 255
 */
record PictureArray(NpyArray array, PictureLayout layout, int white) {
  private static final int MAX_PICTURES = 1_000_000;
  private static final int MAX_PIXELS = 2048 * 2048;
  private static final int WHITE = 255;

  /** Interpolation overshoots black and white by up to this fraction of the range. */
  private static final double OVERSHOOT = 0.1;

  /** Floats that all stay below this were standardised; as bytes they would lose most shades. */
  private static final int MIN_BRIGHTEST = 16;

  interface Visitor {
    void visit(int index, RgbPixels pixels) throws IOException;
  }

  /** Finds out which value is white. Throws INVALID_DATASET if the values are no pixels. */
  static PictureArray of(NpyArray array, PictureLayout layout) throws IOException {
    if (layout.count() > MAX_PICTURES || layout.pixels() > MAX_PIXELS) {
      throw array.refusal(
          "has the shape %s, but the limits are %d pictures of %d pixels. Scale larger pictures down, or save them as files."
              .formatted(array.header().shapeText(), MAX_PICTURES, MAX_PIXELS));
    }
    if (array.header().columnMajor()) {
      throw array.refusal("is stored column by column. Save numpy.ascontiguousarray of it.");
    }
    return new PictureArray(array, layout, findWhite(array, layout));
  }

  /**
   * A prediction must find the same scale, so none is derived from the lowest and highest value.
   */
  private static int findWhite(NpyArray array, PictureLayout layout) throws IOException {
    boolean bytes = array.type().kind() == NpyType.Kind.UNSIGNED && array.type().bytes() == 1;
    double lowest = Double.POSITIVE_INFINITY;
    double highest = Double.NEGATIVE_INFINITY;
    boolean whole = true;
    try (NpyArray.Values values = array.open()) {
      long left = layout.count() * layout.pixels() * layout.channels();
      while (left-- > 0 && !(bytes && highest > 1)) {
        double value = values.number();
        lowest = Math.min(lowest, value);
        highest = Math.max(highest, value);
        whole &= value == Math.rint(value);
      }
    }
    return white(array, lowest, highest, whole);
  }

  private static int white(NpyArray array, double lowest, double highest, boolean whole) {
    double margin = whole ? 0 : OVERSHOOT;
    if (lowest >= -margin && highest <= 1 + margin) {
      return 1;
    }
    boolean within = lowest >= -margin * highest && highest <= WHITE * (1 + margin);
    if (within && (whole || highest >= MIN_BRIGHTEST)) {
      return WHITE;
    }
    throw array.refusal(
        Double.isFinite(highest - lowest)
            ? "has values from %s to %s, but pixels go from 0 to 255 or from 0 to 1. Give the pictures without normalisation."
                .formatted(Words.number(lowest, 3), Words.number(highest, 3))
            : "has NaN or infinite values, which are no pixels.");
  }

  /** Returns a name such as x_train[12]. */
  String nameOf(int index) {
    return array.name() + "[" + index + "]";
  }

  void forEach(Visitor visitor) throws IOException {
    try (NpyArray.Values values = array.open()) {
      for (int index = 0; index < layout.count(); index++) {
        visitor.visit(index, next(values));
      }
    }
  }

  private RgbPixels next(NpyArray.Values values) throws IOException {
    int pixels = (int) layout.pixels();
    double factor = (double) WHITE / white;
    byte[] rgb = new byte[pixels * RgbPixels.CHANNELS];
    for (int i = 0; i < pixels * layout.channels(); i++) {
      byte value = (byte) Math.max(0, Math.min(WHITE, Math.round(values.number() * factor)));
      if (layout.channels() == 1) {
        Arrays.fill(rgb, i * RgbPixels.CHANNELS, (i + 1) * RgbPixels.CHANNELS, value);
      } else {
        rgb[layout.channelsFirst() ? i % pixels * RgbPixels.CHANNELS + i / pixels : i] = value;
      }
    }
    return new RgbPixels(layout.rows(), layout.columns(), rgb);
  }
}
