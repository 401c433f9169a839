package io.trainyard.desktop.page.runs;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import javafx.collections.ObservableListBase;

/**
 * The rows of a table in their order. Listeners learn which rows left, moved and came, so that a
 * table keeps its selection. JavaFX's SortedList does the same, but passes over all rows for each
 * one that comes or leaves, which takes several frames with thousands. Use it on the JavaFX thread.
 */
final class SortedRows<T> extends ObservableListBase<T> {
  private List<T> rows = new ArrayList<>();
  private Set<T> present = Set.of();
  private Comparator<T> order = (unusedA, unusedB) -> 0;

  @Override
  public T get(int index) {
    return rows.get(index);
  }

  @Override
  public int size() {
    return rows.size();
  }

  @Override
  public boolean contains(Object row) {
    return present.contains(row);
  }

  /** Sorts the rows, now and after each update. The order must not change during a sort. */
  void sortBy(Comparator<T> next) {
    order = next;
    sortAgain();
  }

  /**
   * Shows these rows from now on.
   *
   * @param wanted is kept, and must not change afterwards
   * @param changed whether values of rows have changed, so that they may have to move
   */
  void update(Set<T> wanted, boolean changed) {
    Set<T> before = present;
    present = wanted;
    List<T> added = new ArrayList<>();
    for (T row : wanted) {
      if (!before.contains(row)) {
        added.add(row);
      }
    }
    if (before.size() + added.size() > wanted.size()) {
      removeAbsent();
    }
    if (changed) {
      sortAgain();
    }
    added.sort(order);
    merge(added);
  }

  private void removeAbsent() {
    List<T> kept = new ArrayList<>(rows.size());
    beginChange();
    for (T row : rows) {
      if (present.contains(row)) {
        kept.add(row);
      } else {
        nextRemove(kept.size(), row);
      }
    }
    rows = kept;
    endChange();
  }

  private void sortAgain() {
    List<T> before = rows;
    Integer[] oldIndexes = new Integer[before.size()];
    Arrays.setAll(oldIndexes, i -> i);
    Arrays.sort(oldIndexes, (a, b) -> order.compare(before.get(a), before.get(b)));
    if (IntStream.range(0, oldIndexes.length).allMatch(i -> oldIndexes[i] == i)) {
      return;
    }
    int[] newIndexes = new int[before.size()];
    rows = new ArrayList<>(before.size());
    for (int old : oldIndexes) {
      newIndexes[old] = rows.size();
      rows.add(before.get(old));
    }
    beginChange();
    nextPermutation(0, rows.size(), newIndexes);
    endChange();
  }

  private void merge(List<T> added) {
    List<T> all = new ArrayList<>(rows.size() + added.size());
    int next = 0;
    beginChange();
    for (T row : added) {
      while (next < rows.size() && order.compare(rows.get(next), row) < 0) {
        all.add(rows.get(next++));
      }
      nextAdd(all.size(), all.size() + 1);
      all.add(row);
    }
    all.addAll(rows.subList(next, rows.size()));
    rows = all;
    endChange();
  }
}
