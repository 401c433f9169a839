package io.trainyard.data.kind;

import java.io.IOException;
import java.util.List;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** Receives the new items of a file in their order. */
public interface ItemSink {
  /**
   * The column that has the true labels of the items, with its position among their cells.
   *
   * @param numbers reads them as their file writes them; null unless they are numbers in a table
   */
  record LabelColumn(String name, int index, @Nullable ToDoubleFunction<String> numbers) {}

  /** Converts an item. May throw a TrainyardException about this single item. */
  @FunctionalInterface
  interface PendingItem {
    PreparedItem prepare() throws IOException;
  }

  /** Does the part of a conversion that any thread may do. May throw like {@link PendingItem}. */
  @FunctionalInterface
  interface IndependentItem {
    /** Returns the rest, which runs on the sink's thread, in the order of the items. */
    PendingItem start() throws IOException;
  }

  /** Called once, before the first item. */
  void begin(List<String> columns, @Nullable LabelColumn label) throws IOException;

  /** Whether a table beside files may give their order, and columns in front of their own. */
  default boolean takesListings() {
    return false;
  }

  /** Called before the rows of a table that lacks columns which the model was trained on. */
  default void lacks(List<String> columns) {}

  /** Called before a row of a table with the line on which it starts. */
  default void atLine(long line) {}

  /** Prepares an item at once. It has an original cell for each column. */
  void add(String name, List<String> cells, PendingItem item) throws IOException;

  /**
   * Prepares an item together with others, at the latest in {@link #flush}.
   *
   * @param bytes about how much memory its input takes until then
   */
  void addIndependent(String name, List<String> cells, long bytes, IndependentItem item)
      throws IOException;

  void flush() throws IOException;
}
