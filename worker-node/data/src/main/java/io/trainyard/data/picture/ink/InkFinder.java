package io.trainyard.data.picture.ink;

import io.trainyard.contract.dataset.picture.PictureStyle;
import io.trainyard.contract.model.PictureUse.Invert;
import io.trainyard.data.picture.file.ChannelPixels;
import io.trainyard.data.picture.file.RgbPixels;
import java.util.Optional;

/** Finds the drawing or object of a picture, and whether it is lighter or darker than its paper. */
record InkFinder(PictureStyle.Ink style) {
  /** Larger pictures are reduced to these sides. Only thin lines need many pixels. */
  private static final int MAX_SIDE_FOR_LINES = 1280;

  private static final int MAX_SIDE_FOR_OBJECTS = 448;

  /** Smoothing would wipe out the lines of a smaller picture. */
  private static final int MIN_SMOOTHED_SIDE = 100;

  private static final float NOISE = 2.5f;

  /** A colour replaces the brightness if its edges are 1.5 times as steep. */
  private static final double COLOUR_HANDICAP = Math.pow(1.5, 4);

  /** Most people draw dark on light. */
  private static final double LIGHT_HANDICAP = 1.1;

  /** Light or dark ink that is this many times weaker than its opposite is only a hole in that. */
  private static final double HOLE_RATIO = 4;

  private static final int MAX_SIDE_FOR_POLARITY = 192;

  /** Smaller differences are noise. */
  private static final float FAINTEST_LINE = 6;

  /** Returns empty if nothing stands out from plain paper as {@code invert} asks. */
  Optional<FoundInk> find(RgbPixels picture, Invert invert) {
    return style.stroke() == null ? object(picture, invert) : lines(picture, invert);
  }

  private Optional<FoundInk> lines(RgbPixels picture, Invert invert) {
    ChannelPixels plane = denoised(Planes.reduced(clearest(picture), MAX_SIDE_FOR_LINES));
    return isLight(lightByDark(plane), invert)
        .flatMap(light -> new PaperRemoval(plane, light, style).find());
  }

  /**
   * Returns the ratio of light lines to dark ones, or NaN if there are no lines. Lines are narrower
   * than the paper between them, whereas the brightness of the paper and around it says nothing.
   */
  private static double lightByDark(ChannelPixels picture) {
    ChannelPixels small = Planes.reduced(picture, MAX_SIDE_FOR_POLARITY);
    return lightLines(small) / lightLines(small.inverted());
  }

  /** Adds up what is narrower than ever larger squares. The narrower it is, the more it counts. */
  private static double lightLines(ChannelPixels plane) {
    double sum = 0;
    int side = Math.max(plane.width(), plane.height());
    for (int radius = 1; radius <= Math.max(1, side / 6); radius *= 2) {
      float[] paper = Planes.opened(plane, radius, /* continued= */ true).values();
      for (int i = 0; i < paper.length; i++) {
        double share = Math.max(0, plane.values()[i] - paper[i] - FAINTEST_LINE) / (2 * radius + 1);
        sum += share * share;
      }
    }
    return sum;
  }

  private Optional<FoundInk> object(RgbPixels picture, Invert invert) {
    ChannelPixels plane =
        denoised(Planes.reduced(ChannelPixels.grey(picture), MAX_SIDE_FOR_OBJECTS));
    Optional<FoundInk> lighter = new PaperRemoval(plane, true, style).find();
    Optional<FoundInk> darker = new PaperRemoval(plane, false, style).find();
    // The gaps in a sandal can outweigh its straps, but are no darker than the paper.
    float paper = plane.borderMedian();
    double above = plane.brightest() - paper;
    double below = plane.inverted().brightest() - (ChannelPixels.WHITE - paper);
    boolean oneSided = Math.max(above, below) > HOLE_RATIO * Math.min(above, below);
    return isLight(oneSided ? above / below : weight(lighter) / weight(darker), invert)
        .flatMap(light -> light ? lighter : darker);
  }

  private static double weight(Optional<FoundInk> ink) {
    return ink.map(found -> found.shape().area() * found.contrast()).orElse(0.0);
  }

  private Optional<Boolean> isLight(double lightByDark, Invert invert) {
    if (invert == Invert.AUTO) {
      return Optional.of(lightByDark > LIGHT_HANDICAP);
    }
    boolean light = style.light() == (invert == Invert.NO);
    boolean hole = (light ? 1 / lightByDark : lightByDark) > HOLE_RATIO;
    return hole ? Optional.empty() : Optional.of(light);
  }

  /** The brightness, or the colour that shows a pen far better, as blue does for a yellow one. */
  private static ChannelPixels clearest(RgbPixels picture) {
    ChannelPixels best = ChannelPixels.grey(picture);
    if (!picture.isColoured()) {
      return best;
    }
    double steepest = COLOUR_HANDICAP * steepness(best);
    for (int channel = 0; channel < RgbPixels.CHANNELS; channel++) {
      ChannelPixels colour = ChannelPixels.of(picture, channel);
      double own = steepness(colour);
      best = own > steepest ? colour : best;
      steepest = Math.max(steepest, own);
    }
    return best;
  }

  /** The fourth power lets a few edges outweigh the noise of all other pixels. */
  private static double steepness(ChannelPixels plane) {
    double sum = 0;
    for (int y = 0; y < plane.height(); y++) {
      for (int x = 2; x < plane.width(); x++) {
        double step = plane.at(x, y) - plane.at(x - 2, y);
        sum += step * step * step * step;
      }
    }
    return sum;
  }

  private static ChannelPixels denoised(ChannelPixels plane) {
    float[] values = plane.values();
    ChannelPixels steps = Planes.like(plane, i -> Math.abs(values[i] - values[Math.max(0, i - 1)]));
    boolean noisy = Planes.quantile(steps, 0, ChannelPixels.WHITE, 0.5) >= NOISE;
    boolean large = Math.min(plane.width(), plane.height()) >= MIN_SMOOTHED_SIDE;
    return noisy && large ? Planes.smoothed(plane) : plane;
  }
}
