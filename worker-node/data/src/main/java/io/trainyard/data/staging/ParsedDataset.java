package io.trainyard.data.staging;

import io.trainyard.contract.dataset.ColumnPreview;
import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.DatasetFault;
import io.trainyard.contract.dataset.Feature;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.LabelCodec;
import io.trainyard.data.item.Split;
import io.trainyard.data.item.TextSlots;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A dataset that was read from an upload. Thread-safe; closing it deletes its files on disk.
 *
 * @param kind as in the manifest
 * @param validation empty if some of the training items are to be held out for validation
 * @param test empty if some of the training items are to be held out as a test set
 * @param features one for each number of a table's items; empty for pictures
 * @param columns the names for the values of the rows
 * @param rows the first rows of a table as text, or some recordings; empty for pictures
 * @param warnings problems that do not prevent training, one sentence each; those of the
 *     arrangement are added
 * @param preparation how an item is made from a row or a picture; null for IDX files
 * @param tableColumns all columns of a table and what becomes of them; empty for pictures
 */
public record ParsedDataset(
    String kind,
    IndexedItems training,
    Optional<IndexedItems> validation,
    Optional<IndexedItems> test,
    ClassCounts balance,
    List<Feature> features,
    List<String> columns,
    List<ItemSample> rows,
    long faultCount,
    List<DatasetFault> firstFaults,
    List<String> warnings,
    @Nullable Preparation preparation,
    List<ColumnPreview> tableColumns,
    Arrangement arrangement,
    Closeable stagedFiles)
    implements AutoCloseable {

  public ParsedDataset {
    features = List.copyOf(features);
    columns = List.copyOf(columns);
    rows = List.copyOf(rows);
    firstFaults = List.copyOf(firstFaults);
    warnings =
        Stream.concat(warnings.stream(), arrangement.warnings().stream().map(DataWarning::sentence))
            .distinct()
            .toList();
    tableColumns = List.copyOf(tableColumns);
  }

  public ParsedDataset with(Preparation completed) {
    return with(warnings, completed, arrangement);
  }

  /** Returns a copy with a further warning, which comes first. */
  public ParsedDataset with(DataWarning warning) {
    Arrangement warned =
        new Arrangement(
            arrangement.splits(),
            arrangement.groups(),
            arrangement.origins(),
            arrangement.columns(),
            Stream.concat(Stream.of(warning), arrangement.warnings().stream()).toList());
    return with(
        Stream.concat(Stream.of(warning.sentence()), warnings.stream()).toList(),
        preparation,
        warned);
  }

  private ParsedDataset with(
      List<String> newWarnings, @Nullable Preparation newPreparation, Arrangement newArrangement) {
    return new ParsedDataset(
        kind,
        training,
        validation,
        test,
        balance,
        features,
        columns,
        rows,
        faultCount,
        firstFaults,
        newWarnings,
        newPreparation,
        tableColumns,
        newArrangement,
        stagedFiles);
  }

  /** Gives something for an item, by its position among the given items of a split. */
  public interface OfItem<T> {
    T of(Split split, int item);
  }

  /**
   * Counts classes of which an item can have several. Held-out items count as test items only where
   * the preview counts them so.
   */
  public ClassCounts count(List<String> names, OfItem<IntStream> classes) {
    long[] trained = new long[names.size()];
    long[] tested = new long[names.size()];
    for (int item = 0; item < training.items(); item++) {
      boolean drawn = testItems() > 0 && arrangement.splits().splitOf(item) == Split.TEST;
      classes.of(Split.TRAINING, item).forEach(at -> (drawn ? tested : trained)[at]++);
    }
    for (int item = 0; item < validation.map(IndexedItems::items).orElse(0L); item++) {
      classes.of(Split.VALIDATION, item).forEach(at -> trained[at]++);
    }
    for (int item = 0; item < test.map(IndexedItems::items).orElse(0L); item++) {
      classes.of(Split.TEST, item).forEach(at -> tested[at]++);
    }
    return new ClassCounts(names, trained, tested, testItems());
  }

  /** Returns a copy with other labels and further warnings, for items staged in one class. */
  public ParsedDataset relabelled(
      ClassCounts counts, LabelCodec codec, OfItem<double[]> labels, List<String> further) {
    BiFunction<Split, IndexedItems, IndexedItems> labelled =
        (split, items) ->
            new RelabelledItems(
                items, counts.names().size(), codec, item -> labels.of(split, item));
    return new ParsedDataset(
        kind,
        labelled.apply(Split.TRAINING, training),
        validation.map(items -> labelled.apply(Split.VALIDATION, items)),
        test.map(items -> labelled.apply(Split.TEST, items)),
        counts,
        features,
        columns,
        rows,
        faultCount,
        firstFaults,
        Stream.concat(warnings.stream(), further.stream()).toList(),
        preparation,
        tableColumns,
        arrangement,
        stagedFiles);
  }

  public long items() {
    return training.items()
        + validation.map(IndexedItems::items).orElse(0L)
        + test.map(IndexedItems::items).orElse(0L);
  }

  /** The items of a given test set, or those of a share that the user asked for. */
  public long testItems() {
    return balance.testItems();
  }

  @Override
  public void close() throws IOException {
    stagedFiles.close();
  }

  /** Items that were staged in one class, with labels of several values. Thread-safe. */
  private record RelabelledItems(
      IndexedItems plain, int classes, LabelCodec labelCodec, IntFunction<double[]> labels)
      implements IndexedItems {
    @Override
    public long items() {
      return plain.items();
    }

    @Override
    public ItemShape itemShape() {
      return plain.itemShape();
    }

    @Override
    public NumberFormat format() {
      return plain.format();
    }

    @Override
    public TextSlots texts() {
      return plain.texts();
    }

    @Override
    public void read(long index, ByteBuffer into) throws IOException {
      plain.read(index, into);
    }

    @Override
    public int label(long index) {
      return 0;
    }

    @Override
    public double[] labelValues(long index) {
      return labels.apply(Math.toIntExact(index));
    }
  }
}
