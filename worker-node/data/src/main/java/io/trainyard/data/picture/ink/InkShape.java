package io.trainyard.data.picture.ink;

import static io.trainyard.data.picture.file.ChannelPixels.WHITE;

import io.trainyard.data.picture.file.ChannelPixels;

/**
 * The geometry of white ink on black, in pixels.
 *
 * @param massX the centre of mass, from the left edge
 * @param outline the length of the edges of the ink
 */
record InkShape(Box box, double massX, double massY, double area, double outline) {
  /** A pixel counts as ink from this fraction of the range between paper and ink. */
  static final float THRESHOLD = 0.25f;

  /** At least one pixel must be more than black. */
  static InkShape of(ChannelPixels ink) {
    float brightest = ink.brightest();
    double mass = 0;
    double sumX = 0;
    double sumY = 0;
    double area = 0;
    double outline = 0;
    for (int y = -1; y < ink.height(); y++) {
      for (int x = -1; x < ink.width(); x++) {
        float value = x < 0 || y < 0 ? 0 : ink.at(x, y);
        mass += value;
        sumX += value * (x + 0.5);
        sumY += value * (y + 0.5);
        float here = cover(ink, x, y, brightest);
        float across = cover(ink, x + 1, y, brightest) - here;
        float down = cover(ink, x, y + 1, brightest) - here;
        area += here;
        outline += Math.sqrt(across * across + down * down);
      }
    }
    Box box = Box.around(ink, THRESHOLD * Math.min(WHITE, brightest));
    return new InkShape(box, sumX / mass, sumY / mass, area, outline);
  }

  /** Saturates early, so that the grain of a stroke or the pattern of an object is no edge. */
  private static float cover(ChannelPixels ink, int x, int y, float brightest) {
    if (x < 0 || y < 0 || x >= ink.width() || y >= ink.height() || ink.at(x, y) == 0) {
      return 0;
    }
    return Math.max(0, Math.min(1, 2 * (ink.at(x, y) / brightest) - 0.3f));
  }

  /** The width of a line that has this area and outline. */
  double stroke() {
    return 2 * area / outline;
  }

  double x(boolean byMass) {
    return byMass ? massX : (box.left() + box.right()) / 2.0;
  }

  double y(boolean byMass) {
    return byMass ? massY : (box.top() + box.bottom()) / 2.0;
  }
}
