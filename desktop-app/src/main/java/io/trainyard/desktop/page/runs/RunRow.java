package io.trainyard.desktop.page.runs;

import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.shared.runs.RunEntry;
import java.time.Instant;
import java.util.function.Function;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import org.jspecify.annotations.Nullable;

/**
 * A row of the runs table. Each run and each group keeps its row, so that updates preserve the
 * selection.
 */
final class RunRow {
  private final ReadOnlyObjectWrapper<RunEntry> entry;
  private final BooleanProperty checked = new SimpleBooleanProperty();
  private final String id;
  private @Nullable RunRow groupRow;
  private Instant submittedAt;
  private @Nullable SortValue sortValue;
  private @Nullable Function<RunEntry, SortValue> sortedBy;

  RunRow(RunEntry first) {
    this.entry = new ReadOnlyObjectWrapper<>(first);
    this.id = first.id();
    this.submittedAt = first.runs().get(0).submittedAt();
  }

  String id() {
    return id;
  }

  /** The run, or the best run of a group. */
  RunView run() {
    return entry.get().run();
  }

  /** Shows the newest data, below the row of its group if any. Returns whether it changed. */
  boolean update(RunEntry newer, @Nullable RunRow group) {
    boolean changed = groupRow != group || !shows(newer);
    groupRow = group;
    if (changed) {
      submittedAt = newer.runs().get(0).submittedAt();
      sortValue = null;
      entry.set(newer);
    }
    return changed;
  }

  /** Most runs are the same object as before, which is much quicker to find out. */
  @SuppressWarnings("ReferenceEquality")
  private boolean shows(RunEntry other) {
    RunEntry shown = entry.get();
    return (shown.run() == other.run() && shown.group() == other.group()) || shown.equals(other);
  }

  ReadOnlyObjectProperty<RunEntry> entry() {
    return entry.getReadOnlyProperty();
  }

  /** The row of the unfolded group above this run; otherwise this row. */
  RunRow groupRow() {
    return groupRow == null ? this : groupRow;
  }

  boolean isInGroup() {
    return groupRow != null;
  }

  /** When the newest run of the row was submitted. */
  Instant submittedAt() {
    return submittedAt;
  }

  /** The result of the function, which is remembered until the function or the entry changes. */
  SortValue sortValue(Function<RunEntry, SortValue> by) {
    if (sortValue == null || !by.equals(sortedBy)) {
      sortedBy = by;
      sortValue = by.apply(entry.get());
    }
    return sortValue;
  }

  /** Call when something else that the value depends on has changed. */
  void forgetSortValue() {
    sortValue = null;
  }

  BooleanProperty checked() {
    return checked;
  }
}
