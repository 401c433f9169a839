package io.trainyard.data.kind;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.forecast.SeriesPreview;
import io.trainyard.contract.internal.kind.DatasetKind;
import io.trainyard.data.copies.Sketcher;
import io.trainyard.data.item.Chunk;
import io.trainyard.data.item.ItemShape;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The behaviour that depends on the kind of data in a stored dataset or model. {@code DataKinds}
 * lists the implementations. Immutable.
 */
public interface DataKind {
  /** This many items are enough to show what a dataset is like. */
  int MAX_SAMPLES = 30;

  DatasetKind kind();

  default List<String> columns() {
    return List.of();
  }

  /** Returns samples for a dataset whose items would tell people nothing; otherwise empty. */
  default List<ItemSample> ownSamples() {
    return List.of();
  }

  /** Returns the preview of a table of series; empty for other kinds of data. */
  default Optional<SeriesPreview> seriesPreview() {
    return Optional.empty();
  }

  /** The positions of the items that show a dataset. Stored chunks are interleaved already. */
  default List<Integer> chooseSamples(Chunk chunk, int classes) {
    return IntStream.range(0, Math.min(MAX_SAMPLES, chunk.items())).boxed().toList();
  }

  /**
   * An item for display.
   *
   * @param pictureSide the most pixels on each side, if it is shown as a picture
   */
  ItemSample sample(String label, StoredItem item, int pictureSide) throws IOException;

  /** The cells of an item by column, as far as its numbers tell them. */
  default Map<String, String> restoredCells(StoredItem item) {
    return Map.of();
  }

  /** The column that has the label among the cells of an item, if it has cells. */
  default Optional<String> labelColumn() {
    return Optional.empty();
  }

  /** Returns whether a number such as 1,250 in its files is likely to have a decimal comma. */
  default boolean prefersDecimalComma() {
    return false;
  }

  /** Returns whether equal items can have different labels although none is wrong. */
  default boolean allowsEqualItems() {
    return false;
  }

  /** Returns whether the items of one file are pieces of it that share its label. */
  default boolean cutsFilesIntoPieces() {
    return false;
  }

  /** Returns what finds near copies among stored items; empty if only equal ones are copies. */
  default Optional<Sketcher> sketcher(ItemShape shape) {
    return Optional.empty();
  }

  /** Returns any fault of the items that a manifest from another cluster describes. */
  Optional<String> importFault(DatasetManifest manifest);

  ItemPreparer preparer(ItemShape shape);
}
