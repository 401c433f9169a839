package io.trainyard.data.table.cell;

import io.trainyard.contract.codec.Words;
import java.nio.charset.StandardCharsets;

/** Turns cells into the texts of items. Imports and predictions share it. */
public final class TextCells {
  private TextCells() {}

  /** The text of a cell before it is cut: without the blanks around it, and fit for a slot. */
  public static String of(String cell) {
    // The round trip replaces halves of surrogate pairs, which JSON can contain.
    String whole = new String(cell.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
    return CellText.of(whole.replace('\0', ' ')).toString();
  }

  /** The start of a text on one line, for people. */
  public static String shown(String text) {
    return Words.printable(text.replaceAll("\\s+", " "));
  }
}
