package io.trainyard.desktop.text;

/** Says what a model learns from in a row of a table. */
public final class TableInputTexts {
  private TableInputTexts() {}

  /**
   * Such as "3 inputs + 1 text".
   *
   * @param itemSize the numbers of an item, which include the length of each text
   */
  public static String of(Translations texts, int itemSize, int textColumns) {
    int numbers = itemSize - textColumns;
    if (textColumns == 0) {
      return texts.get("datasets.numbers", numbers);
    }
    String sentences = texts.get("datasets.texts", textColumns);
    return numbers == 0 ? sentences : texts.get("datasets.numbers", numbers) + " + " + sentences;
  }
}
