package io.trainyard.data.table;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.TextColumn;
import io.trainyard.data.item.TextSlots;
import io.trainyard.data.table.cell.TextCells;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The text columns of an import: writes their slots, counts what was cut or empty, and describes
 * them by the training rows. Not thread-safe.
 */
final class StagedTexts {
  /** This many rows, spread over the table, tell the language. */
  private static final int LANGUAGE_ROWS = 2000;

  private final List<Column> columns;
  private final TextSlots slots;
  private long rows;
  private long trainingRows;

  private static final class Column {
    private final String name;
    private final int width;
    private final EnglishDetection language = new EnglishDetection();
    private String example = "";
    private long cut;
    private long empty;
    private long trainingBytes;

    private Column(String name, int width) {
      this.name = name;
      this.width = width;
    }
  }

  StagedTexts(List<String> names, TextSlots slots) {
    this.slots = slots;
    this.columns =
        IntStream.range(0, names.size())
            .mapToObj(i -> new Column(names.get(i), slots.widths().get(i)))
            .toList();
  }

  int bytes() {
    return slots.bytes();
  }

  void write(List<String> cells, ByteBuffer into) {
    List<String> texts = cells.stream().map(TextCells::of).toList();
    for (int i = 0; i < texts.size(); i++) {
      Column column = columns.get(i);
      String text = texts.get(i);
      column.empty += text.isEmpty() ? 1 : 0;
      column.cut += TextSlots.cut(text, column.width).length() < text.length() ? 1 : 0;
    }
    slots.write(texts, into);
    rows++;
  }

  void addTraining(byte[] row, int offset) {
    List<String> texts = slots.read(row, offset);
    boolean sampled = trainingRows++ % (1 + rows / LANGUAGE_ROWS) == 0;
    for (int i = 0; i < texts.size(); i++) {
      Column column = columns.get(i);
      String text = texts.get(i);
      column.trainingBytes += text.getBytes(StandardCharsets.UTF_8).length;
      column.example = column.example.isEmpty() ? TextCells.shown(text) : column.example;
      if (sampled) {
        column.language.add(text);
      }
    }
  }

  List<TextColumn> columns() {
    return columns.stream()
        .map(column ->
            new TextColumn(
                column.name,
                column.example,
                column.language.isEnglish(),
                column.width,
                (int) (column.trainingBytes / Math.max(1, trainingRows))))
        .toList();
  }

  /** One sentence for each column with texts that were cut, and for each with empty ones. */
  List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    for (Column column : columns) {
      if (column.cut > 0) {
        warnings.add(ImportNote.TEXTS_CUT.sentence(column.name, column.cut, rows, column.width));
      }
      if (column.empty > 0) {
        warnings.add(ImportNote.TEXTS_EMPTY.sentence(column.name, column.empty, rows));
      }
    }
    return warnings;
  }
}
