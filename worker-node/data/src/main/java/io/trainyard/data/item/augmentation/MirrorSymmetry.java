package io.trainyard.data.item.augmentation;

import io.trainyard.data.item.ItemShape;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Tests whether each class of pictures looks the same in a mirror. The asymmetry of a picture is
 * its coarse histogram of oriented gradients minus that of its mirror image. If direction does not
 * matter, the asymmetries of two pictures of a class have a mean cosine of 0. It is below 0.001 for
 * CIFAR-10, 0.12 for digits in colour and 0.18 for traffic signs. Not thread-safe.
 */
public final class MirrorSymmetry {
  private static final int CELLS = 5;

  /** Opposite gradients count alike, because a figure can be dark or light. */
  private static final int DIRECTIONS = 4;

  private static final int SIZE = CELLS * CELLS * DIRECTIONS;
  private static final double DIAGONAL = Math.sqrt(0.5);
  private static final double[] COSINES = {1, DIAGONAL, 0, -DIAGONAL};
  private static final double[] SINES = {0, DIAGONAL, 1, DIAGONAL};

  /** Keeps the rounding errors of a symmetric picture from counting as a direction. */
  private static final double MIN_ASYMMETRY = 1e-3;

  /** The mean cosine of n photos has a standard error of about this, divided by n. */
  private static final double NOISE = 0.35;

  private static final double MAX_COSINE_OF_ALL = 0.025;
  private static final double MAX_COSINE_OF_CLASS = 0.04;

  /** Of the asymmetry of a class, its mirror image has at least this share with the other sign. */
  private static final double OPPOSITE = 0.7;

  private static final int MIN_SAMPLE = 1_600;

  /** With 16 photos of each, one of a hundred classes often seems to have a direction by chance. */
  private static final int SAMPLE_OF_CLASS = 64;

  private final int rows;
  private final int columns;
  private final int channels;
  private final Map<Integer, Asymmetries> classes = new TreeMap<>();

  /**
   * @param shape rows x columns, or rows x columns x channels
   */
  public MirrorSymmetry(ItemShape shape) {
    this.rows = shape.length(0);
    this.columns = shape.length(1);
    this.channels = shape.size() / (rows * columns);
  }

  /** Returns how many pictures give {@link #holds} a reliable answer. */
  public static long sampleSize(int classes) {
    return Math.max(MIN_SAMPLE, (long) SAMPLE_OF_CLASS * classes);
  }

  public void add(byte[] picture, int label) {
    classes.computeIfAbsent(label, first -> new Asymmetries()).add(asymmetry(histogram(picture)));
  }

  /** Takes values from 0 to 1. */
  public void add(float[] picture, int label) {
    byte[] bytes = new byte[picture.length];
    IntStream.range(0, bytes.length).forEach(i -> bytes[i] = (byte) Math.round(255 * picture[i]));
    add(bytes, label);
  }

  /** Returns the first two classes of which one looks like the other in a mirror. */
  public Optional<List<Integer>> mirroredClasses() {
    return classes.entrySet().stream()
        .flatMap(one ->
            classes.entrySet().stream()
                .filter(other -> other.getValue().isOppositeOf(one.getValue()))
                .map(other -> List.of(one.getKey(), other.getKey())))
        .findFirst();
  }

  /** Returns true only if there are enough pictures to rule out a direction. */
  public boolean holds() {
    List<Asymmetries> compared = classes.values().stream().filter(of -> of.count > 1).toList();
    double pictures = compared.stream().mapToInt(of -> of.count).sum();
    double mean = compared.stream().mapToDouble(of -> of.count * of.meanCosine()).sum() / pictures;
    return !compared.isEmpty()
        && Math.max(0, mean) + 2 * NOISE * Math.sqrt(compared.size()) / pictures < MAX_COSINE_OF_ALL
        && compared.stream()
            .allMatch(of -> of.meanCosine() - 4 * NOISE / of.count < MAX_COSINE_OF_CLASS);
  }

  private double[] histogram(byte[] picture) {
    double[] histogram = new double[SIZE];
    int line = columns * channels;
    for (int row = 1; row < rows - 1; row++) {
      for (int column = 1; column < columns - 1; column++) {
        int at = row * line + column * channels;
        int x = brightness(picture, at + channels) - brightness(picture, at - channels);
        int y = brightness(picture, at + line) - brightness(picture, at - line);
        addGradient(
            histogram, (cell(row, rows) * CELLS + cell(column, columns)) * DIRECTIONS, x, y);
      }
    }
    return histogram;
  }

  /** Uses the centre of the pixel, so that the cells of a mirror image have the same pixels. */
  private static int cell(int pixel, int side) {
    return (2 * pixel + 1) * CELLS / (2 * side);
  }

  private int brightness(byte[] picture, int at) {
    int sum = 0;
    for (int channel = 0; channel < channels; channel++) {
      sum += picture[at + channel] & 0xFF;
    }
    return sum;
  }

  /** Each direction gets the gradient's length times the cube of their cosine. */
  private static void addGradient(double[] histogram, int cell, int x, int y) {
    double scale = 1.0 / Math.max(1, x * x + y * y);
    for (int direction = 0; direction < DIRECTIONS; direction++) {
      double along = Math.abs(x * COSINES[direction] + y * SINES[direction]);
      histogram[cell + direction] += along * along * along * scale;
    }
  }

  /** The roots keep one strong edge from outweighing all others. */
  private static double[] asymmetry(double[] histogram) {
    double total = Math.max(1, Arrays.stream(histogram).sum());
    double[] asymmetry = new double[SIZE];
    for (int bin = 0; bin < SIZE; bin++) {
      int cell = bin / DIRECTIONS;
      int mirroredCell = cell + CELLS - 1 - 2 * (cell % CELLS);
      int mirrored = mirroredCell * DIRECTIONS + Math.floorMod(-bin, DIRECTIONS);
      asymmetry[bin] = Math.sqrt(histogram[bin] / total) - Math.sqrt(histogram[mirrored] / total);
    }
    return asymmetry;
  }

  private static double squaredLength(double[] vector) {
    return Arrays.stream(vector).map(value -> value * value).sum();
  }

  /** The sums from which the mean cosine of all pairs of a class follows. */
  private static final class Asymmetries {
    private final double[] sum = new double[SIZE];
    private double squares;
    private int count;

    void add(double[] asymmetry) {
      double length = Math.max(MIN_ASYMMETRY, Math.sqrt(squaredLength(asymmetry)));
      Arrays.setAll(sum, bin -> sum[bin] + asymmetry[bin] / length);
      squares += squaredLength(asymmetry) / (length * length);
      count++;
    }

    boolean isOppositeOf(Asymmetries other) {
      double pairs = (double) count * other.count;
      double cosine =
          IntStream.range(0, SIZE).mapToDouble(i -> sum[i] * other.sum[i]).sum() / pairs;
      return -cosine - 4 * NOISE / Math.sqrt(pairs) > MAX_COSINE_OF_CLASS
          && -cosine > OPPOSITE * Math.max(meanCosine(), other.meanCosine());
    }

    /** Leaves out the cosine of each picture with itself, which would be a bias. */
    double meanCosine() {
      return (squaredLength(sum) - squares) / (count * (count - 1.0));
    }
  }
}
