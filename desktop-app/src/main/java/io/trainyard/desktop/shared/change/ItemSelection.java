package io.trainyard.desktop.shared.change;

import java.util.BitSet;

/** The selected items of a gallery, by their indices. Use it on the JavaFX thread. */
final class ItemSelection {
  private final BitSet chosen = new BitSet();
  private final Runnable changed;

  /** Where a range begins. */
  private int anchor;

  private int cursor;

  ItemSelection(Runnable changed) {
    this.changed = changed;
  }

  /** Selects as file managers do: with Shift a range, and with Ctrl one more or one less. */
  void pick(int index, boolean range, boolean toggle) {
    if (!toggle) {
      chosen.clear();
    }
    if (range) {
      chosen.set(Math.min(anchor, index), Math.max(anchor, index) + 1);
    } else {
      chosen.flip(index);
      anchor = index;
    }
    cursor = chosen.get(index) || chosen.isEmpty() ? index : chosen.nextSetBit(0);
    changed.run();
  }

  /** Selects the first items; none with 0. */
  void selectFirst(int count) {
    chosen.clear();
    chosen.set(0, count);
    anchor = 0;
    cursor = count == 0 ? 0 : cursor;
    changed.run();
  }

  boolean has(int index) {
    return index >= 0 && chosen.get(index);
  }

  int count() {
    return chosen.cardinality();
  }

  /** The item that was picked last, from which the arrow keys go on. */
  int cursor() {
    return cursor;
  }

  BitSet copy() {
    return (BitSet) chosen.clone();
  }
}
