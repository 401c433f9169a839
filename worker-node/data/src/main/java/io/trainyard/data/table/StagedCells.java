package io.trainyard.data.table;

import io.trainyard.contract.dataset.TextColumn;
import io.trainyard.data.item.TextSlots;
import io.trainyard.data.table.column.CellShape.Form;
import io.trainyard.data.table.column.TableColumn;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Keeps the cells of lists and codes in a staged row, behind its doubles, because only the training
 * rows decide which parts count. A cell that is one of the words of its column needs no copy.
 * Thread-safe.
 */
final class StagedCells {
  private final int inputs;
  private final int[] withParts;
  private final List<TextSlots> slots = new ArrayList<>();
  private final List<List<String>> words = new ArrayList<>();

  StagedCells(List<TableColumn> columns) {
    this.inputs = columns.size();
    this.withParts =
        IntStream.range(0, inputs).filter(i -> columns.get(i).form() != Form.PLAIN).toArray();
    for (int input : withParts) {
      words.add(columns.get(input).words().names());
      // A character takes up to three bytes, and a test table may have longer cells.
      long bytes = 4L * columns.get(input).profile().survey().longest();
      slots.add(new TextSlots(List.of((int) Math.min(TextColumn.MAX_BYTES, bytes))));
    }
  }

  /** Returns the bytes of the doubles and the cells together. */
  int bytes() {
    return inputs * Double.BYTES + slots.stream().mapToInt(TextSlots::bytes).sum();
  }

  /** Appends the cells to the doubles of a row. */
  void write(IntFunction<CharSequence> cellOfInput, ByteBuffer into) {
    for (int i = 0; i < withParts.length; i++) {
      boolean other = into.getDouble(withParts[i] * Double.BYTES) < 0;
      slots.get(i).write(List.of(other ? cellOfInput.apply(withParts[i]).toString() : ""), into);
    }
  }

  /** The cell of each input; empty where none is kept. */
  String[] read(byte[] row) {
    String[] cells = new String[inputs];
    Arrays.fill(cells, "");
    for (int i = 0, at = inputs * Double.BYTES;
        i < withParts.length;
        at += slots.get(i++).bytes()) {
      double word = ByteBuffer.wrap(row).getDouble(withParts[i] * Double.BYTES);
      cells[withParts[i]] =
          word >= 0 ? words.get(i).get((int) word) : slots.get(i).read(row, at).get(0);
    }
    return cells;
  }
}
