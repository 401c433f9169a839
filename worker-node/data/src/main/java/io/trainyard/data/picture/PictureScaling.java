package io.trainyard.data.picture;

import io.trainyard.contract.dataset.PicturePreparation.Fit;
import io.trainyard.data.picture.file.RgbPixels;
import java.util.Arrays;

/**
 * Scales pictures: down by the mean of the area that each new pixel covers, up by interpolating
 * between the four nearest pixels.
 */
final class PictureScaling {
  private PictureScaling() {}

  /** Fits a picture to an item; for drawings only if it has the right size already. */
  static RgbPixels fit(Fit fit, PictureSize size, RgbPixels picture) {
    return fit == Fit.PAD ? pad(size, picture) : resize(size, picture);
  }

  private static RgbPixels pad(PictureSize size, RgbPixels picture) {
    PictureSize inner =
        PaddedPicture.scaledSize(new PictureSize(picture.rows(), picture.columns()), size);
    RgbPixels scaled = resize(inner, picture);
    return inner.equals(size) ? scaled : scaled.centredIn(size.rows(), size.columns());
  }

  /** Scales width and height independently, so the proportions may change. */
  static RgbPixels resize(PictureSize size, RgbPixels picture) {
    if (picture.rows() == size.rows() && picture.columns() == size.columns()) {
      return picture;
    }
    Weights[] rows = Weights.ofLine(picture.rows(), size.rows());
    Weights[] columns = Weights.ofLine(picture.columns(), size.columns());
    byte[] rgb = new byte[size.rows() * size.columns() * RgbPixels.CHANNELS];
    int at = 0;
    for (int row = 0; row < size.rows(); row++) {
      for (int column = 0; column < size.columns(); column++) {
        writeMean(picture, rows[row], columns[column], rgb, at);
        at += RgbPixels.CHANNELS;
      }
    }
    return new RgbPixels(size.rows(), size.columns(), rgb);
  }

  /** Takes the three channels in one pass, because large photos spend most of their time here. */
  private static void writeMean(
      RgbPixels picture, Weights rows, Weights columns, byte[] into, int at) {
    byte[] from = picture.rgb();
    float red = 0;
    float green = 0;
    float blue = 0;
    for (int i = 0; i < rows.values.length; i++) {
      int pixel = ((rows.first + i) * picture.columns() + columns.first) * RgbPixels.CHANNELS;
      float lineRed = 0;
      float lineGreen = 0;
      float lineBlue = 0;
      for (float weight : columns.values) {
        lineRed += weight * (from[pixel++] & 0xFF);
        lineGreen += weight * (from[pixel++] & 0xFF);
        lineBlue += weight * (from[pixel++] & 0xFF);
      }
      red += rows.values[i] * lineRed;
      green += rows.values[i] * lineGreen;
      blue += rows.values[i] * lineBlue;
    }
    into[at] = (byte) Math.round(red);
    into[at + 1] = (byte) Math.round(green);
    into[at + 2] = (byte) Math.round(blue);
  }

  /** The weights of the old pixels, from the first one on, for one new pixel of a line. */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record Weights(int first, float[] values) {
    static Weights[] ofLine(int from, int to) {
      double step = (double) from / to;
      Weights[] line = new Weights[to];
      Arrays.setAll(
          line,
          i ->
              step > 1
                  ? area(i * step, (i + 1) * step, from)
                  : between((i + 0.5) * step - 0.5, from));
      return line;
    }

    private static Weights area(double start, double end, int from) {
      int first = (int) start;
      int last = Math.min(from - 1, (int) Math.ceil(end) - 1);
      float[] own = new float[last - first + 1];
      for (int i = first; i <= last; i++) {
        double covered = Math.min(end, i + 1.0) - Math.max(start, i);
        own[i - first] = (float) (covered / (end - start));
      }
      return new Weights(first, own);
    }

    private static Weights between(double position, int from) {
      double inside = Math.max(0, Math.min(from - 1.0, position));
      int first = Math.min((int) inside, Math.max(0, from - 2));
      float second = (float) (inside - first);
      return new Weights(first, from == 1 ? new float[] {1} : new float[] {1 - second, second});
    }
  }
}
