package io.trainyard.data.table;

import io.trainyard.contract.dataset.CellPart;
import io.trainyard.contract.dataset.CellPart.Kind;
import io.trainyard.contract.dataset.InputColumn.CategoryInput;
import io.trainyard.data.table.cell.CellParts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Computes the inputs that a category gives besides those of its values. Thread-safe. */
final class PartValues {
  private final Map<CellPart, Integer> flags = new HashMap<>();
  private final Map<CellPart, Integer> numbers = new HashMap<>();
  private final boolean list;

  PartValues(CategoryInput column) {
    int place = column.values().size();
    for (CellPart part : column.parts()) {
      (part.kind() == Kind.NUMBER ? numbers : flags).put(part, place++);
    }
    this.list = areItems(column.parts());
  }

  static boolean areItems(List<CellPart> parts) {
    return !parts.isEmpty() && parts.get(0).kind() == Kind.ITEM;
  }

  /**
   * Sets the inputs that are not 0.
   *
   * @param start where the numbers of the column begin
   */
  void write(String cell, float[] item, int start) {
    for (CellPart flag : CellParts.flags(cell, list)) {
      Integer place = flags.get(flag);
      if (place != null) {
        item[start + place] = 1;
      }
    }
    List<String> runs = numbers.isEmpty() ? List.of() : CellParts.numbers(cell);
    numbers.forEach((part, place) -> {
      double value = CellParts.number(runs, part.position());
      item[start + place] =
          Double.isNaN(value) ? 0 : (float) ((value - part.mean()) / part.deviation());
    });
  }

  /** Returns the unknown part of a cell that is no value: an item of a list, or the whole cell. */
  Optional<String> unknown(String cell) {
    return list
        ? CellParts.flags(cell, true).stream()
            .filter(flag -> !flags.containsKey(flag))
            .map(CellPart::text)
            .findFirst()
        : Optional.of(cell);
  }
}
