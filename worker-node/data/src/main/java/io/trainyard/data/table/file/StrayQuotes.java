package io.trainyard.data.table.file;

import java.io.IOException;
import java.io.Reader;

/**
 * Finds files with tabs whose quotes are part of the texts. Programs that join cells with tabs do
 * not quote them, and a text that starts with a quote would swallow the lines below it. Used once.
 */
final class StrayQuotes {
  /** The tabs of the first line that has any, which is the header or a row. */
  private int tabsOfRow;

  private long otherLines;
  private long openCells;
  private int tabs;
  private boolean emptyLine = true;
  private boolean cellStart = true;
  private boolean quoted;
  private boolean open;

  private StrayQuotes() {}

  /** Returns whether quotes stay open in lines that are whole rows, unlike parts of a cell. */
  static boolean areIn(TableText text) throws IOException {
    StrayQuotes quotes = new StrayQuotes();
    char[] buffer = new char[1 << 15];
    try (Reader in = text.reader()) {
      for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
        for (int i = 0; i < read; i++) {
          quotes.add(buffer[i]);
        }
      }
    }
    quotes.add('\n');
    return 2 * quotes.otherLines < quotes.openCells;
  }

  private void add(char c) {
    if (c == '\n' || c == '\r') {
      endLine();
    } else if (c == '\t') {
      tabs++;
      endCell();
    } else {
      quoted |= cellStart && c == '"';
      open ^= quoted && c == '"';
      cellStart &= c == ' ';
      emptyLine = false;
    }
  }

  private void endLine() {
    endCell();
    if (!emptyLine) {
      tabsOfRow = tabsOfRow == 0 ? tabs : tabsOfRow;
      otherLines += tabs == tabsOfRow ? 0 : 1;
    }
    tabs = 0;
    emptyLine = true;
  }

  private void endCell() {
    openCells += open ? 1 : 0;
    cellStart = true;
    quoted = false;
    open = false;
  }
}
