package io.trainyard.desktop.page.training.layers;

import io.trainyard.contract.internal.layers.LayerSpec;
import io.trainyard.contract.internal.layers.LayerText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The layers that are being edited, as rows in the order of writing: the row with the index 0 is
 * layer 1. A draft may have faults, such as an empty block.
 */
record LayerDraft(List<Row> rows) {
  static final LayerDraft EMPTY = new LayerDraft(List.of());

  /** The row of a residual block has no layers of its own; the nested rows after it are those. */
  record Row(LayerSpec layer, boolean nested) {
    boolean isBlock() {
      return layer instanceof LayerSpec.Residual;
    }
  }

  /** A draft after a change, and the index of the row that the change was about. */
  record Edit(LayerDraft draft, int index) {}

  LayerDraft {
    rows = List.copyOf(rows);
  }

  /** Throws the {@code LayerFault} of a text that cannot be read. */
  static LayerDraft parse(String text) {
    List<Row> rows = new ArrayList<>();
    for (LayerSpec layer : text.isBlank() ? List.<LayerSpec>of() : LayerText.parse(text)) {
      if (layer instanceof LayerSpec.Residual block) {
        rows.add(new Row(new LayerSpec.Residual(List.of()), false));
        block.layers().forEach(inner -> rows.add(new Row(inner, true)));
      } else {
        rows.add(new Row(layer, false));
      }
    }
    return new LayerDraft(rows);
  }

  String text() {
    List<LayerSpec> layers = new ArrayList<>();
    for (int i = 0; i < rows.size(); i = end(i)) {
      List<LayerSpec> inner = rows.subList(i + 1, end(i)).stream().map(Row::layer).toList();
      layers.add(rows.get(i).isBlock() ? new LayerSpec.Residual(inner) : rows.get(i).layer());
    }
    return LayerText.of(layers);
  }

  /** The number of leading rows that another draft has, too. A block counts only as a whole. */
  int sharedRows(LayerDraft other) {
    int i = 0;
    while (i < Math.min(rows.size(), other.rows.size()) && span(i).equals(other.span(i))) {
      i = end(i);
    }
    return i;
  }

  /** A row, with its nested rows if it is a block. */
  List<Row> span(int index) {
    return rows.subList(index, end(index));
  }

  private int end(int index) {
    int end = index + 1;
    while (rows.get(index).isBlock() && isNested(end)) {
      end++;
    }
    return end;
  }

  private boolean isNested(int index) {
    return index >= 0 && index < rows.size() && rows.get(index).nested();
  }

  private boolean isInBlock(int index) {
    return index >= 0 && (rows.get(index).isBlock() || isNested(index));
  }

  /** The index of a row's block, or else its own. */
  private int outer(int index) {
    return isNested(index) ? outer(index - 1) : index;
  }

  /** Adds a layer below a row and into its block, or a block below that block; first for -1. */
  Edit add(int index, List<Row> added) {
    return add(index, added, true);
  }

  /** Without {@code nest}, a layer goes below the block, too. */
  Edit add(int index, List<Row> added, boolean nest) {
    Row first = added.get(0);
    if (first.isBlock() || !nest) {
      int at = index < 0 ? 0 : end(outer(index));
      return replace(at, at, added, at);
    }
    return replace(
        index + 1, index + 1, List.of(new Row(first.layer(), isInBlock(index))), index + 1);
  }

  Edit remove(int index) {
    return replace(
        index, end(index), List.of(), Math.min(index, rows.size() - span(index).size() - 1));
  }

  Edit set(int index, LayerSpec layer) {
    return replace(index, index + 1, List.of(new Row(layer, isNested(index))), index);
  }

  boolean canMove(int index, boolean up) {
    return up ? index > 0 : isNested(index) || end(index) < rows.size();
  }

  /** A layer steps into and out of the blocks on its way, and a block jumps over them. */
  Edit move(int index, boolean up) {
    Row row = rows.get(index);
    if (row.isBlock()) {
      int from = up ? outer(index - 1) : index;
      int to = up ? end(index) : end(end(index));
      List<Row> both = new ArrayList<>(rows.subList(from, to));
      Collections.rotate(both, up ? span(index).size() : -span(index).size());
      return replace(from, to, both, up ? from : to - span(index).size());
    }
    if (up ? !row.nested() && isInBlock(index - 1) : row.nested() && !isNested(index + 1)) {
      return replace(index, index + 1, List.of(new Row(row.layer(), up)), index);
    }
    int target = up ? index - 1 : index + 1;
    Row other = rows.get(target);
    Row moved = new Row(row.layer(), other.isBlock() ? !up : row.nested());
    int from = Math.min(index, target);
    return replace(from, from + 2, up ? List.of(moved, other) : List.of(other, moved), target);
  }

  private Edit replace(int from, int to, List<Row> others, int index) {
    List<Row> changed = new ArrayList<>(rows);
    changed.subList(from, to).clear();
    changed.addAll(from, others);
    return new Edit(new LayerDraft(changed), index);
  }
}
