package io.trainyard.data.picture.ink;

import io.trainyard.data.picture.file.ChannelPixels;
import java.util.Arrays;

/** Filters for one channel of a picture. Each takes time in proportion to the pixels. */
final class Planes {
  private static final int LEVELS = 1024;
  private static final float DIAGONAL = 1.4f;

  private Planes() {}

  interface Pixel {
    float at(int index);
  }

  static ChannelPixels like(ChannelPixels plane, Pixel pixel) {
    float[] values = new float[plane.values().length];
    for (int i = 0; i < values.length; i++) {
      values[i] = pixel.at(i);
    }
    return new ChannelPixels(plane.width(), plane.height(), values);
  }

  /** The pixel at a place, or the nearest one if the place is outside. */
  static float nearest(ChannelPixels plane, int x, int y) {
    return plane.at(
        Math.max(0, Math.min(plane.width() - 1, x)), Math.max(0, Math.min(plane.height() - 1, y)));
  }

  /** A quantile of the values within a range, rounded down to a quarter; 0 if there are none. */
  static float quantile(ChannelPixels plane, float from, float to, double share) {
    int[] counts = new int[LEVELS];
    for (float value : plane.values()) {
      if (value >= from && value <= to) {
        counts[Math.min(LEVELS - 1, (int) (4 * value))]++;
      }
    }
    long below = (long) (share * (Arrays.stream(counts).sum() - 1));
    for (int level = 0; level < LEVELS; level++) {
      below -= counts[level];
      if (below < 0) {
        return level / 4f;
      }
    }
    return 0;
  }

  /** Reduces a picture by a whole factor, so that no side is longer than the limit. */
  static ChannelPixels reduced(ChannelPixels plane, int limit) {
    int factor = (Math.max(plane.width(), plane.height()) + limit - 1) / limit;
    return factor == 1
        ? plane
        : plane.scaled(Math.max(1, plane.width() / factor), Math.max(1, plane.height() / factor));
  }

  /** The mean of each pixel and its eight neighbours. */
  static ChannelPixels smoothed(ChannelPixels plane) {
    return like(
        plane,
        i -> {
          float sum = 0;
          for (int n = 0; n < 9; n++) {
            sum += nearest(plane, i % plane.width() + n % 3 - 1, i / plane.width() + n / 3 - 1);
          }
          return sum / 9;
        });
  }

  /**
   * The morphological opening: the picture without the light things that are narrower than a
   * square. Steps and gradients stay as they are.
   *
   * @param continued whether the border goes on outside, so that what lies along it is wide
   */
  static ChannelPixels opened(ChannelPixels plane, int radius, boolean continued) {
    int margin = continued ? radius : 0;
    int width = plane.width() + 2 * margin;
    int height = plane.height() + 2 * margin;
    float[] values = new float[width * height];
    for (int y = 0; y < height; y++) {
      for (int x = 0; x < width; x++) {
        values[y * width + x] = nearest(plane, x - margin, y - margin);
      }
    }
    // The largest value nearby is the negated smallest one of the negated values.
    for (int pass = 0; pass < 2; pass++) {
      minimum(values, height, width, width, 1, radius, 1);
      minimum(values, width, 1, height, width, radius, -1);
    }
    return new ChannelPixels(width, height, values)
        .crop(margin, margin, plane.width(), plane.height());
  }

  /** Replaces each value with the smallest one within the radius on its line, times a sign. */
  private static void minimum(
      float[] values, int lines, int lineStep, int length, int step, int radius, int sign) {
    float[] kept = new float[length];
    int[] places = new int[length];
    for (int first = 0; first < lines * lineStep; first += lineStep) {
      int head = 0;
      int tail = 0;
      for (int i = 0; i < length + radius; i++) {
        if (i < length) {
          float value = values[first + i * step];
          while (tail > head && kept[tail - 1] >= value) {
            tail--;
          }
          kept[tail] = value;
          places[tail++] = i;
        }
        if (i >= radius) {
          head += places[head] < i - 2 * radius ? 1 : 0;
          values[first + (i - radius) * step] = sign * kept[head];
        }
      }
    }
  }

  /** Widens white ink on each side, as a round pen would. */
  static ChannelPixels widened(ChannelPixels ink, float radius) {
    float white = ChannelPixels.WHITE;
    float[] reach = like(ink, i -> ink.values()[i] >= 0.4f * white ? radius + 1 : 0).values();
    spread(reach, ink.width(), 1);
    spread(reach, ink.width(), -1);
    return like(ink, i -> Math.max(ink.values()[i], Math.min(1, reach[i]) * white));
  }

  /** One pass of a chamfer distance transform, forwards or backwards. */
  private static void spread(float[] reach, int width, int direction) {
    for (int i = direction > 0 ? 0 : reach.length - 1; i >= 0 && i < reach.length; i += direction) {
      for (int n = 0; n < 4; n++) {
        int across = direction * (n == 3 ? -1 : n - 1);
        int other = i + across - (n == 3 ? 0 : direction * width);
        if (other >= 0 && other < reach.length && Math.abs(other % width - i % width) <= 1) {
          reach[i] = Math.max(reach[i], reach[other] - (n % 2 == 0 ? DIAGONAL : 1));
        }
      }
    }
  }
}
