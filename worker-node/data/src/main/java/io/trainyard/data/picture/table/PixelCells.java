package io.trainyard.data.picture.table;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.internal.text.GapWords;
import io.trainyard.data.picture.file.RgbPixels;
import io.trainyard.data.picture.file.UnreadablePictureException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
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
    return isOneCell() ? first : first + " ... " + names.get(positions.get(positions.size() - 1));
  }
}
