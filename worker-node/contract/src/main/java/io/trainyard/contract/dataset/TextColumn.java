package io.trainyard.contract.dataset;

/**
 * A column of a table whose cells are sentences.
 *
 * @param name the name of the column; without a header its number, counted from 1
 * @param example a real text in a dataset, an invented one in a model
 * @param english whether most of its texts are in English
 * @param bytes the room for one of its texts in an item, as UTF-8; a longer text is cut
 * @param meanBytes the mean length of its stored texts, from which the time of encoding follows
 */
public record TextColumn(String name, String example, boolean english, int bytes, int meanBytes) {
  /** The most room that a text gets: about 700 English words. */
  public static final int MAX_BYTES = 4096;

  /** The most columns of texts in a table; each of them takes a pass through the encoder. */
  public static final int MAX_COLUMNS = 8;

  /**
   * The number of an item that tells the length of its text: 0 for the mean length.
   *
   * @param textBytes the length of the text as UTF-8, after it was cut
   */
  public float lengthNumber(int textBytes) {
    return (float) StrictMath.log((1.0 + textBytes) / (1.0 + meanBytes));
  }

  /** Names the number of {@link #lengthNumber}. */
  public Feature lengthFeature() {
    return new Feature(name + " (length)", 0, 1);
  }
}
