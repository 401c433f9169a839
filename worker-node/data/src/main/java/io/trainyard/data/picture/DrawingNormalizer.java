package io.trainyard.data.picture;

import io.trainyard.data.picture.file.ChannelPixels;
import java.util.Arrays;

/**
 * Normalises a drawing like MNIST does (http://yann.lecun.com/exdb/mnist): the ink is scaled to a
 * box of 20 of 28 pixels and its centre of mass is moved to the middle.
 */
final class DrawingNormalizer {
  /** Maximum difference between a border pixel and the paper. */
  private static final float BORDER_TOLERANCE = 32;

  /** Share of the border that must look like paper; a line may cross the rest. */
  private static final double BORDER_SHARE = 0.9;

  /** Minimum difference between ink and paper. */
  private static final float MIN_CONTRAST = 48;

  /** Share of the range from paper to ink above which a pixel counts as ink. */
  private static final float INK_THRESHOLD = 0.25f;

  private static final double INK_BOX_SHARE = 20.0 / 28;

  private DrawingNormalizer() {}

  /** Whether the border has one brightness and something brighter is drawn inside. */
  static boolean isDrawing(ChannelPixels channel) {
    float[] frame = channel.borderValues();
    float paper = frame[frame.length / 2];
    int quiet = 0;
    for (float value : frame) {
      if (Math.abs(value - paper) <= BORDER_TOLERANCE) {
        quiet++;
      }
    }
    return quiet >= BORDER_SHARE * frame.length && channel.brightest() - paper >= MIN_CONTRAST;
  }

  /** Returns the ink on black, with full contrast, centred in a picture of the given size. */
  static ChannelPixels normalize(ChannelPixels channel, int columns, int rows) {
    float paper = channel.borderMedian();
    float range = channel.brightest() - paper;
    if (range <= 0) {
      return new ChannelPixels(columns, rows, new float[columns * rows]);
    }
    ChannelPixels ink = stretchContrast(channel, paper, range);
    ChannelPixels box = cropToInk(ink);
    double scale = INK_BOX_SHARE * Math.min(columns, rows) / Math.max(box.width(), box.height());
    int width = Math.max(1, (int) Math.round(box.width() * scale));
    int height = Math.max(1, (int) Math.round(box.height() * scale));
    ChannelPixels small = box.scaled(width, height);
    double[] centre = centreOfMass(small);
    int x = clamp((int) Math.round(columns / 2.0 - centre[0]), columns - width);
    int y = clamp((int) Math.round(rows / 2.0 - centre[1]), rows - height);
    return placeOnBackground(small, columns, rows, x, y, 0);
  }

  private static int clamp(int value, int max) {
    return Math.max(0, Math.min(max, value));
  }

  private static ChannelPixels stretchContrast(ChannelPixels channel, float paper, float range) {
    float[] values = new float[channel.values().length];
    for (int i = 0; i < values.length; i++) {
      values[i] = Math.max(0, (channel.values()[i] - paper) * ChannelPixels.WHITE / range);
    }
    return new ChannelPixels(channel.width(), channel.height(), values);
  }

  private static ChannelPixels cropToInk(ChannelPixels ink) {
    int left = ink.width();
    int right = 0;
    int top = ink.height();
    int bottom = 0;
    for (int y = 0; y < ink.height(); y++) {
      for (int x = 0; x < ink.width(); x++) {
        if (ink.at(x, y) >= INK_THRESHOLD * ChannelPixels.WHITE) {
          left = Math.min(left, x);
          right = Math.max(right, x);
          top = Math.min(top, y);
          bottom = Math.max(bottom, y);
        }
      }
    }
    return ink.crop(left, top, right - left + 1, bottom - top + 1);
  }

  /** The centre of mass of the ink, in pixels from the top left corner. */
  private static double[] centreOfMass(ChannelPixels channel) {
    double sum = 0;
    double x = 0;
    double y = 0;
    for (int i = 0; i < channel.values().length; i++) {
      float value = channel.values()[i];
      int row = i / channel.width();
      int column = i % channel.width();
      sum += value;
      x += value * (column + 0.5);
      y += value * (row + 0.5);
    }
    return new double[] {x / sum, y / sum};
  }

  /** Places a picture on a uniform background. */
  static ChannelPixels placeOnBackground(
      ChannelPixels channel, int columns, int rows, int x, int y, float background) {
    float[] values = new float[columns * rows];
    Arrays.fill(values, background);
    for (int row = 0; row < channel.height(); row++) {
      System.arraycopy(
          channel.values(),
          row * channel.width(),
          values,
          (y + row) * columns + x,
          channel.width());
    }
    return new ChannelPixels(columns, rows, values);
  }
}
