package io.trainyard.data.copies;

import io.trainyard.data.item.ItemShape;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A picture as small square planes: its brightness and, if it has colours, two differences of
 * these.
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
record Thumbnail(float[][] planes) {
  /** The frequencies of the discrete cosine transform in each direction. */
  static final int FREQUENCIES = 6;

  private static final int SIDE = 24;

  /** Colours vary less than brightness, but tell more about a picture. */
  private static final float COLOUR_WEIGHT = 1.5f;

  /** The cosines under a sine window, which hides the edges that turning and cropping change. */
  private static final float[][] COSINES = new float[FREQUENCIES][SIDE];

  static {
    for (int at = 0; at < SIDE; at++) {
      double angle = Math.PI * (at + 0.5) / SIDE;
      for (int frequency = 0; frequency < FREQUENCIES; frequency++) {
        COSINES[frequency][at] =
            (float)
                (StrictMath.sin(angle)
                    * (frequency == 0 ? Math.sqrt(0.5) : StrictMath.cos(frequency * angle)));
      }
    }
  }

  static Thumbnail of(ByteBuffer pixels, ItemShape shape, boolean coloured) {
    float[] red = channel(pixels, shape, 0);
    if (!coloured) {
      return new Thumbnail(new float[][] {red});
    }
    float[] green = channel(pixels, shape, 1);
    float[] blue = channel(pixels, shape, 2);
    float[][] planes = new float[3][red.length];
    for (int at = 0; at < red.length; at++) {
      planes[0][at] = (red[at] + green[at] + blue[at]) / 3;
      planes[1][at] = COLOUR_WEIGHT * (red[at] - green[at]);
      planes[2][at] = COLOUR_WEIGHT * (blue[at] - (red[at] + green[at]) / 2);
    }
    return new Thumbnail(planes);
  }

  /**
   * Each value is the mean of the pixels that it touches, so a mirrored picture gives the mirrored
   * plane.
   */
  private static float[] channel(ByteBuffer pixels, ItemShape shape, int channel) {
    int rows = shape.length(0);
    int columns = shape.length(1);
    int channels = shape.pictureChannels();
    float[] plane = new float[SIDE * SIDE];
    for (int at = 0; at < plane.length; at++) {
      int sum = 0;
      int count = 0;
      for (int row = at / SIDE * rows / SIDE; row * SIDE < (at / SIDE + 1) * rows; row++) {
        for (int column = at % SIDE * columns / SIDE;
            column * SIDE < (at % SIDE + 1) * columns;
            column++, count++) {
          sum += pixels.get((row * columns + column) * channels + channel) & 0xFF;
        }
      }
      plane[at] = sum / (255f * count);
    }
    return plane;
  }

  /**
   * How it changes under the six small affine motions, which make up shifts, turns, zooms and
   * shears.
   */
  Thumbnail[] tangents() {
    Thumbnail[] tangents = new Thumbnail[6];
    Arrays.setAll(tangents, motion -> new Thumbnail(new float[planes.length][SIDE * SIDE]));
    for (int motion = 0; motion < tangents.length; motion++) {
      for (int plane = 0; plane < planes.length; plane++) {
        move(planes[plane], motion, tangents[motion].planes[plane]);
      }
    }
    return tangents;
  }

  private static void move(float[] plane, int motion, float[] change) {
    int step = motion % 2 == 0 ? 1 : SIDE;
    for (int row = 1; row < SIDE - 1; row++) {
      for (int column = 1; column < SIDE - 1; column++) {
        int at = row * SIDE + column;
        change[at] =
            (plane[at + step] - plane[at - step]) * (motion < 2 ? 1 : motion < 4 ? row : column);
      }
    }
  }

  /**
   * Returns the spectrum as (plane, vertical frequency, horizontal frequency). Higher frequencies
   * are amplified, since pictures have less of them.
   */
  float[] spectrum() {
    float[] spectrum = new float[planes.length * FREQUENCIES * FREQUENCIES];
    int at = 0;
    for (float[] plane : planes) {
      float mean = windowedMean(plane);
      for (int down = 0; down < FREQUENCIES; down++) {
        float[] line = project(plane, mean, COSINES[down]);
        for (int across = 0; across < FREQUENCIES; across++) {
          spectrum[at++] =
              (float) Math.sqrt(down * down + across * across)
                  * UnitVectors.dot(line, COSINES[across]);
        }
      }
    }
    return spectrum;
  }

  private static float windowedMean(float[] plane) {
    float window = 0;
    for (float weight : COSINES[0]) {
      window += weight;
    }
    return UnitVectors.dot(project(plane, 0, COSINES[0]), COSINES[0]) / (window * window);
  }

  private static float[] project(float[] plane, float mean, float[] weightsOfRows) {
    float[] line = new float[SIDE];
    for (int row = 0; row < SIDE; row++) {
      for (int column = 0; column < SIDE; column++) {
        line[column] += weightsOfRows[row] * (plane[row * SIDE + column] - mean);
      }
    }
    return line;
  }
}
