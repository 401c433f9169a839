package io.trainyard.data.picture.ink;

import io.trainyard.data.picture.file.ChannelPixels;

/**
 * Tells whether the lines of a drawing are light or dark. Lines are narrower than the paper between
 * them, whereas the brightness of the paper, its frame and the table around it say nothing.
 */
final class LinePolarity {
  private static final int MAX_SIDE = 192;

  /** Smaller differences are noise. */
  private static final float FAINTEST = 6;

  private LinePolarity() {}

  /** Returns the ratio of light lines to dark ones, or NaN if there are no lines. */
  static double lightByDark(ChannelPixels picture) {
    ChannelPixels small = Planes.reduced(picture, MAX_SIDE);
    return lightLines(small) / lightLines(small.inverted());
  }

  /** Adds up what is narrower than ever larger squares. The narrower it is, the more it counts. */
  private static double lightLines(ChannelPixels plane) {
    double sum = 0;
    int side = Math.max(plane.width(), plane.height());
    for (int radius = 1; radius <= Math.max(1, side / 6); radius *= 2) {
      float[] paper = Planes.opened(plane, radius, /* continued= */ true).values();
      for (int i = 0; i < paper.length; i++) {
        double share = Math.max(0, plane.values()[i] - paper[i] - FAINTEST) / (2 * radius + 1);
        sum += share * share;
      }
    }
    return sum;
  }
}
