package io.trainyard.data.origin;

import io.trainyard.data.item.CorruptChunkException;
import java.util.List;

/**
 * Where an item came from. It is stored as one line of text.
 *
 * @param file empty for a row of the only table
 * @param line from 1; 0 if the item is a whole file
 */
public record ItemOrigin(String file, long line, List<String> cells) {
  /** Wider tables keep the cells of their first columns. */
  public static final int MAX_CELLS = 100;

  private static final int MAX_CELL_LENGTH = 200;
  private static final int MAX_FILE_LENGTH = 1000;
  private static final String SEPARATOR = "\t";

  public static ItemOrigin ofFile(String path) {
    return new ItemOrigin(path, 0, List.of());
  }

  /** Long texts are cut, and control characters become blanks. */
  String toLine() {
    StringBuilder text = new StringBuilder();
    append(file, MAX_FILE_LENGTH, text);
    text.append(SEPARATOR).append(line);
    for (String cell : cells) {
      append(cell, MAX_CELL_LENGTH, text.append(SEPARATOR));
    }
    return text.toString();
  }

  private static void append(String value, int limit, StringBuilder text) {
    for (int i = 0; i < Math.min(limit, value.length()); i++) {
      text.append(value.charAt(i) < ' ' ? ' ' : value.charAt(i));
    }
    if (value.length() > limit) {
      text.setLength(text.length() - (Character.isHighSurrogate(value.charAt(limit - 1)) ? 1 : 0));
      text.append('…');
    }
  }

  /** Throws CorruptChunkException if the line is no origin. */
  static ItemOrigin parse(String text) {
    List<String> fields = List.of(text.split(SEPARATOR, MAX_CELLS + 2));
    if (fields.size() < 2 || !fields.get(1).matches("[0-9]{1,18}")) {
      throw new CorruptChunkException("the origin of an item cannot be read");
    }
    return new ItemOrigin(
        fields.get(0), Long.parseLong(fields.get(1)), fields.subList(2, fields.size()));
  }
}
