package io.trainyard.engine.explain;

import io.trainyard.data.item.ItemContent;
import io.trainyard.data.item.ItemShape;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Covers windows of a picture with its median colour, which is the paper of a drawing. Each round
 * tiles the picture with windows of a quarter of its side, shifted by another offset. So the first
 * round gives a coarse map, and each further one refines it.
 */
public final class PictureOcclusion implements Occlusion {
  private static final int CELLS = 16;
  private static final int WINDOW = 4;

  /**
   * The offsets (row, column) in the order of Bayer's matrix: each is far from the earlier ones.
   */
  private static final int[][] OFFSETS = {
    {0, 0}, {2, 2}, {0, 2}, {2, 0}, {1, 1}, {3, 3}, {1, 3}, {3, 1},
    {0, 1}, {2, 3}, {0, 3}, {2, 1}, {1, 0}, {3, 2}, {1, 2}, {3, 0}
  };

  private static final int MIN_ROUNDS = 2;

  private final ItemShape shape;
  private final float[] pixels;
  private final float[] median;
  private final List<Window> windows;

  /** Its first cell may lie outside the picture. */
  private record Window(int row, int column) {
    boolean covers(int cellRow, int cellColumn) {
      return cellRow >= row
          && cellRow < row + WINDOW
          && cellColumn >= column
          && cellColumn < column + WINDOW;
    }
  }

  /** Takes as many rounds as fit into {@code maxParts}, but at least two, which have 41 parts. */
  public PictureOcclusion(ItemShape shape, float[] pixels, int maxParts) {
    this.shape = shape;
    this.pixels = pixels;
    this.median = median(pixels, shape.pictureChannels());
    int rounds = OFFSETS.length;
    while (rounds > MIN_ROUNDS && windows(rounds).size() > maxParts) {
      rounds /= 2;
    }
    this.windows = windows(rounds);
  }

  private static List<Window> windows(int rounds) {
    List<Window> all = new ArrayList<>();
    for (int[] offset : Arrays.copyOf(OFFSETS, rounds)) {
      for (int row = -offset[0]; row < CELLS; row += WINDOW) {
        for (int column = -offset[1]; column < CELLS; column += WINDOW) {
          all.add(new Window(row, column));
        }
      }
    }
    return all;
  }

  private static float[] median(float[] pixels, int channels) {
    float[] colour = new float[channels];
    float[] plane = new float[pixels.length / channels];
    for (int channel = 0; channel < channels; channel++) {
      for (int i = 0; i < plane.length; i++) {
        plane[i] = pixels[i * channels + channel];
      }
      Arrays.sort(plane);
      colour[channel] = plane[plane.length / 2];
    }
    return colour;
  }

  @Override
  public int parts() {
    return windows.size();
  }

  @Override
  public ItemContent without(int part) {
    float[] covered = pixels.clone();
    int rows = shape.length(0);
    int columns = shape.length(1);
    for (int pixel = 0; pixel < rows * columns; pixel++) {
      if (windows.get(part).covers(cell(pixel / columns, rows), cell(pixel % columns, columns))) {
        System.arraycopy(median, 0, covered, pixel * median.length, median.length);
      }
    }
    return ItemContent.of(covered);
  }

  /** Returns the cell in which the centre of a pixel lies. */
  private static int cell(int pixel, int side) {
    return (2 * pixel + 1) * CELLS / (2 * side);
  }

  /** Gives each cell the mean effect of its windows, of which only the first may be known. */
  public List<List<Double>> map(double[] effects) {
    return IntStream.range(0, CELLS)
        .mapToObj(row ->
            IntStream.range(0, CELLS).mapToObj(column -> mean(effects, row, column)).toList())
        .toList();
  }

  private double mean(double[] effects, int row, int column) {
    return Evidence.rounded(
        IntStream.range(0, effects.length)
            .filter(part -> windows.get(part).covers(row, column))
            .mapToDouble(part -> effects[part])
            .average()
            .orElse(0));
  }
}
