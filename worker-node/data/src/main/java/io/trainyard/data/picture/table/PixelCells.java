package io.trainyard.data.picture.table;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.internal.text.GapWords;
import io.trainyard.data.picture.file.RgbPixels;
import io.trainyard.data.picture.file.UnreadablePictureException;
import io.trainyard.data.table.file.DataRows;
import io.trainyard.data.table.file.Row;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Where the rows of a table have the grey pixels of a picture, line by line.
 *
 * @param positions a column for each pixel, or one for all; -1 for a column that is missing
 * @param clue what the names of these columns say
 */
public record PixelCells(List<Integer> positions, int rows, int columns, Clue clue) {
  /** Stands for the value of an empty cell. */
  public static final int GAP = -1;

  /** Fewer numbers are seldom a picture. */
  static final int MIN_PIXELS = 64;

  private static final int WHITE = 255;
  private static final int INVALID = -2;
  private static final Pattern BLANKS = Pattern.compile("\\s+");
  private static final Pattern DECIMAL =
      Pattern.compile("\\d{1,3}([.,]\\d{1,20})?([eE]\\+?\\d{1,2})?");

  private static final int MAX_SAMPLED_ROWS = 200;
  private static final int MAX_SAMPLED_PIXELS = 1_000_000;

  /** Pictures use the upper half of the range from 0 to 255. */
  private static final int BRIGHT = 128;

  /** Neighbouring pixels differ by at most this fraction of the difference between distant ones. */
  private static final double NEAR = 0.85;

  /** What the names of columns say about their cells. */
  public enum Clue {
    PIXELS,
    NOTHING,
    SOMETHING_ELSE;

    static Clue of(String name) {
      String words = name.toLowerCase(Locale.ROOT);
      return words.contains("pixel") ? PIXELS : words.matches("\\d*") ? NOTHING : SOMETHING_ELSE;
    }
  }

  /** The side of a square picture of so many pixels; 0 if there is none. */
  static int sideOf(int pixels) {
    int side = (int) Math.sqrt(pixels);
    return pixels >= MIN_PIXELS && side * side == pixels ? side : 0;
  }

  /** Returns the column as a picture if its cell holds a square number of pixels. */
  static Optional<PixelCells> inCell(int position, String name, String cell) {
    if (cell.length() < 2 * MIN_PIXELS - 1) {
      return Optional.empty();
    }
    String[] words = BLANKS.split(cell.strip(), -1);
    int side = sideOf(words.length);
    // Such a column has to have some name, so no name speaks against it.
    Clue clue = Clue.of(name) == Clue.PIXELS ? Clue.PIXELS : Clue.NOTHING;
    return side > 0 && Stream.of(words).allMatch(PixelCells::isPixel)
        ? Optional.of(new PixelCells(List.of(position), side, side, clue))
        : Optional.empty();
  }

  public boolean isOneCell() {
    return positions.size() == 1;
  }

  /** The positions of the columns without pixels in a table of this width. */
  public List<Integer> otherColumns(int width) {
    Set<Integer> pixels = Set.copyOf(positions);
    return IntStream.range(0, width).filter(at -> !pixels.contains(at)).boxed().toList();
  }

  public int size() {
    return rows * columns;
  }

  /** The pixels of a row, some of which may be a {@link #GAP}. */
  public int[] read(IntFunction<? extends CharSequence> cells) throws UnreadablePictureException {
    int[] pixels = new int[size()];
    IntFunction<CharSequence> texts =
        isOneCell()
            ? words(cells.apply(positions.get(0)))
            : at -> positions.get(at) < 0 ? "" : cells.apply(positions.get(at));
    for (int at = 0; at < pixels.length; at++) {
      CharSequence text = texts.apply(at);
      pixels[at] = parse(text);
      if (pixels[at] == INVALID) {
        throw noPixel(text);
      }
    }
    return pixels;
  }

  private IntFunction<CharSequence> words(CharSequence cell) throws UnreadablePictureException {
    String[] words = cell.isEmpty() ? new String[0] : BLANKS.split(cell.toString().strip(), -1);
    if (words.length != size()) {
      throw new UnreadablePictureException(
          ImportNote.FAULT_PIXEL_COUNT.sentence(words.length, size()));
    }
    return at -> words[at];
  }

  /** The picture of these pixels, which must have no gaps. */
  public RgbPixels picture(int[] pixels) throws UnreadablePictureException {
    byte[] rgb = new byte[pixels.length * RgbPixels.CHANNELS];
    for (int at = 0; at < pixels.length; at++) {
      if (pixels[at] == GAP) {
        throw noPixel("");
      }
      Arrays.fill(rgb, at * RgbPixels.CHANNELS, (at + 1) * RgbPixels.CHANNELS, (byte) pixels[at]);
    }
    return new RgbPixels(rows, columns, rgb);
  }

  private static UnreadablePictureException noPixel(CharSequence text) {
    return new UnreadablePictureException(
        ImportNote.FAULT_PIXEL_VALUE.sentence(Words.printable(text.toString())));
  }

  public static boolean isPixel(CharSequence text) {
    return parse(text) >= 0;
  }

  private static int parse(CharSequence text) {
    int value = 0;
    for (int at = 0; at < text.length(); at++) {
      char digit = text.charAt(at);
      value = 10 * value + digit - '0';
      if (digit < '0' || digit > '9' || value > WHITE) {
        return parseOther(text);
      }
    }
    return text.isEmpty() ? GAP : value;
  }

  /** pandas writes 255.0, and NumPy 2.550000000000000000e+02. */
  private static int parseOther(CharSequence text) {
    if (!DECIMAL.matcher(text).matches()) {
      return GapWords.isCertain(text) ? GAP : INVALID;
    }
    double value = Double.parseDouble(text.toString().replace(',', '.'));
    return value <= WHITE && value == Math.rint(value) ? (int) value : INVALID;
  }

  public String describe(List<String> names) {
    String first = names.get(positions.get(0));
    return isOneCell() ? first : first + " ... " + names.get(positions.getLast());
  }

  /**
   * Tells pictures from counts and measurements that happen to fill a square. The cells of the
   * first rows must have the range of pixels, and either their names or the look of pictures.
   */
  public boolean lookLikePictures(DataRows.Source table) throws IOException {
    List<int[]> sample = sample(table);
    return sample.stream().flatMapToInt(IntStream::of).anyMatch(pixel -> pixel >= BRIGHT)
        && (clue == Clue.PIXELS || hasNeighbours(sample, columns));
  }

  /** Returns empty unless most rows can be read. */
  private List<int[]> sample(DataRows.Source table) throws IOException {
    List<int[]> sample = new ArrayList<>();
    int wanted = Math.max(2, Math.min(MAX_SAMPLED_ROWS, MAX_SAMPLED_PIXELS / size()));
    int unreadable = 0;
    try (DataRows all = table.open()) {
      for (Row row = new Row(); sample.size() + unreadable < wanted && all.read(row); ) {
        try {
          sample.add(read(row::cell));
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
