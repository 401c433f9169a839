package io.trainyard.data.picture;

import io.trainyard.contract.dataset.PicturePreparation.Fit;
import io.trainyard.data.picture.PictureOptions.Size;
import io.trainyard.data.picture.file.RgbPixels;

/**
 * Scales pictures: down by the mean of the area that each new pixel covers, up by interpolating
 * between the four nearest pixels.
 */
final class PictureScaling {
  private PictureScaling() {}

  /** Fits a picture to an item; for drawings only if it has the right size already. */
  static RgbPixels fit(Fit fit, Size size, RgbPixels picture) {
    return fit == Fit.PAD ? pad(size, picture) : resize(size, picture);
  }

  private static RgbPixels pad(Size size, RgbPixels picture) {
    double scale =
        Math.min(
            (double) size.rows() / picture.rows(), (double) size.columns() / picture.columns());
    int rows = Math.max(1, Math.min(size.rows(), (int) Math.round(picture.rows() * scale)));
    int columns =
        Math.max(1, Math.min(size.columns(), (int) Math.round(picture.columns() * scale)));
    RgbPixels scaled = resize(new Size(rows, columns), picture);
    return rows == size.rows() && columns == size.columns()
        ? scaled
        : scaled.centredIn(size.rows(), size.columns());
  }

  /** Scales width and height independently, so the proportions may change. */
  static RgbPixels resize(Size size, RgbPixels picture) {
    if (picture.rows() == size.rows() && picture.columns() == size.columns()) {
      return picture;
    }
    Weights rows = Weights.of(picture.rows(), size.rows());
    Weights columns = Weights.of(picture.columns(), size.columns());
    byte[] rgb = new byte[size.rows() * size.columns() * RgbPixels.CHANNELS];
    int at = 0;
    for (int row = 0; row < size.rows(); row++) {
      for (int column = 0; column < size.columns(); column++) {
        for (int channel = 0; channel < RgbPixels.CHANNELS; channel++) {
          rgb[at++] = (byte) Math.round(mean(picture, rows, row, columns, column, channel));
        }
      }
    }
    return new RgbPixels(size.rows(), size.columns(), rgb);
  }

  private static float mean(
      RgbPixels picture, Weights rows, int row, Weights columns, int column, int channel) {
    float sum = 0;
    for (int i = 0; i < rows.count(row); i++) {
      float line = 0;
      for (int j = 0; j < columns.count(column); j++) {
        int value = picture.value(rows.first(row) + i, columns.first(column) + j, channel);
        line += columns.weight(column, j) * value;
      }
      sum += rows.weight(row, i) * line;
    }
    return sum;
  }

  /** The weight of each old pixel for each new pixel of a line. */
  private static final class Weights {
    private final int[] firsts;
    private final float[][] weights;

    private Weights(int[] firsts, float[][] weights) {
      this.firsts = firsts;
      this.weights = weights;
    }

    static Weights of(int from, int to) {
      int[] firsts = new int[to];
      float[][] weights = new float[to][];
      double step = (double) from / to;
      for (int i = 0; i < to; i++) {
        if (step > 1) {
          area(i * step, (i + 1) * step, from, i, firsts, weights);
        } else {
          between((i + 0.5) * step - 0.5, from, i, firsts, weights);
        }
      }
      return new Weights(firsts, weights);
    }

    int first(int index) {
      return firsts[index];
    }

    int count(int index) {
      return weights[index].length;
    }

    float weight(int index, int offset) {
      return weights[index][offset];
    }

    private static void area(
        double start, double end, int from, int index, int[] firsts, float[][] weights) {
      int first = (int) start;
      int last = Math.min(from - 1, (int) Math.ceil(end) - 1);
      float[] own = new float[last - first + 1];
      for (int i = first; i <= last; i++) {
        double covered = Math.min(end, i + 1.0) - Math.max(start, i);
        own[i - first] = (float) (covered / (end - start));
      }
      firsts[index] = first;
      weights[index] = own;
    }

    private static void between(
        double position, int from, int index, int[] firsts, float[][] weights) {
      double inside = Math.max(0, Math.min(from - 1.0, position));
      int first = Math.min((int) inside, Math.max(0, from - 2));
      float second = (float) (inside - first);
      firsts[index] = first;
      weights[index] = from == 1 ? new float[] {1} : new float[] {1 - second, second};
    }
  }
}
