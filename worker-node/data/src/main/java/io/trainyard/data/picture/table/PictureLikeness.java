package io.trainyard.data.picture.table;

import io.trainyard.data.picture.file.UnreadablePictureException;
import io.trainyard.data.table.file.DataRows;
import io.trainyard.data.table.file.Row;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Tells pictures from counts and measurements that happen to fill a square, by the first rows. */
public final class PictureLikeness {
  private static final int MAX_ROWS = 200;
  private static final int MAX_PIXELS = 1_000_000;

  /** Pictures use the upper half of the range from 0 to 255. */
  private static final int BRIGHT = 128;

  /** Neighbouring pixels differ by at most this fraction of the difference between distant ones. */
  private static final double NEAR = 0.85;

  private PictureLikeness() {}

  /** Whether the cells have the range of pixels, and either their names or the look of pictures. */
  public static boolean holds(PixelCells cells, DataRows.Source rows) throws IOException {
    List<int[]> sample = sample(cells, rows);
    return sample.stream().flatMapToInt(IntStream::of).anyMatch(pixel -> pixel >= BRIGHT)
        && (cells.clue() == PixelCells.Clue.PIXELS || hasNeighbours(sample, cells.columns()));
  }

  /** Returns empty unless most rows can be read. */
  private static List<int[]> sample(PixelCells cells, DataRows.Source rows) throws IOException {
    List<int[]> sample = new ArrayList<>();
    int wanted = Math.max(2, Math.min(MAX_ROWS, MAX_PIXELS / cells.size()));
    int unreadable = 0;
    try (DataRows all = rows.open()) {
      for (Row row = new Row(); sample.size() + unreadable < wanted && all.read(row); ) {
        try {
          sample.add(cells.read(row::cell));
        } catch (UnreadablePictureException e) {
          unreadable++;
        }
      }
    }
    return sample.size() > unreadable ? sample : List.of();
  }

  /**
   * A pixel is like the one beside it and the one below it. In a signal over time, only the next
   * value is near; with a period of one line, the value two lines on is as near as that below.
   */
  private static boolean hasNeighbours(List<int[]> sample, int width) {
    double[] means = new double[sample.get(0).length];
    Arrays.setAll(
        means, at -> sample.stream().mapToInt(pixels -> pixels[at]).average().orElseThrow());
    double apart = difference(sample, means, width / 2);
    double below = difference(sample, means, width);
    return difference(sample, means, 1) < NEAR * apart
        && below < NEAR * apart
        && below < NEAR * difference(sample, means, 2 * width);
  }

  /** The mean square of the differences between cells so far apart, without what all rows share. */
  private static double difference(List<int[]> sample, double[] means, int distance) {
    double sum = 0;
    for (int[] pixels : sample) {
      for (int at = distance; at < pixels.length; at++) {
        double step = pixels[at] - means[at] - (pixels[at - distance] - means[at - distance]);
        sum += step * step;
      }
    }
    return sum / (means.length - distance);
  }
}
