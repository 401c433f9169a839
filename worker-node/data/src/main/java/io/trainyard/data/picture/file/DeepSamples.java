package io.trainyard.data.picture.file;

import java.awt.image.BufferedImage;
import java.awt.image.WritableRaster;
import java.util.Arrays;

/** Scales pictures with 16 bits a colour, of which many cameras and scanners use only 10 to 14. */
final class DeepSamples {
  private static final int BITS = 16;
  private static final int WHITE = (1 << BITS) - 1;

  private DeepSamples() {}

  /** The largest value of a colour; 0 if the picture does not have 16 bits. */
  static int brightest(BufferedImage image) {
    int brightest = 0;
    int[] line = new int[image.getWidth()];
    for (int band = 0; band < bands(image); band++) {
      for (int row = 0; row < image.getHeight(); row++) {
        image.getRaster().getSamples(0, row, line.length, 1, band, line);
        brightest = Math.max(brightest, Arrays.stream(line).max().orElse(0));
      }
    }
    return brightest;
  }

  /** Brightens the picture in place, so that the given value and all above it become white. */
  static void spread(BufferedImage image, int white) {
    WritableRaster raster = image.getRaster();
    int[] line = new int[image.getWidth()];
    for (int band = 0; band < bands(image); band++) {
      for (int row = 0; row < image.getHeight(); row++) {
        raster.getSamples(0, row, line.length, 1, band, line);
        Arrays.setAll(line, i -> (int) Math.min(WHITE, (long) line[i] * WHITE / white));
        raster.setSamples(0, row, line.length, 1, band, line);
      }
    }
  }

  /** Counts the bands without the one for transparency. */
  private static int bands(BufferedImage image) {
    int colours = image.getColorModel().getNumColorComponents();
    boolean deep = image.getSampleModel().getSampleSize(0) == BITS;
    return deep && image.getRaster().getNumBands() >= colours ? colours : 0;
  }
}
