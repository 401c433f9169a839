package io.trainyard.node.dataset.stored;

import io.trainyard.contract.dataset.ClassCount;
import io.trainyard.contract.dataset.Feature;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.InterleavedOrder;
import io.trainyard.data.item.Split;
import io.trainyard.data.staging.Arrangement;
import io.trainyard.data.staging.ParsedDataset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The items of a new dataset.
 *
 * @param kind as in the manifest
 * @param validation empty if some of the training items are to be held out for validation
 * @param test empty if some of the training items are to be held out as a test set
 * @param balance the classes and their numbers of items
 * @param features the columns of a table; empty for pictures
 * @param source the origin, for people
 * @param preparation how an item is made from a row or a picture; null for IDX files
 */
public record NewDatasetItems(
    String kind,
    IndexedItems training,
    Optional<IndexedItems> validation,
    Optional<IndexedItems> test,
    List<ClassCount> balance,
    List<Feature> features,
    boolean synthetic,
    String source,
    List<String> warnings,
    @Nullable Preparation preparation,
    Arrangement arrangement) {

  public NewDatasetItems {
    balance = List.copyOf(balance);
    features = List.copyOf(features);
    warnings = List.copyOf(warnings);
  }

  /** The items from a reader. A warning states how many faulty items were left out. */
  public static NewDatasetItems of(ParsedDataset dataset, String source) {
    List<String> warnings = new ArrayList<>(dataset.warnings());
    if (dataset.faultCount() > 0) {
      warnings.add(
          ImportNote.FAULTY_ITEMS.sentence(
              dataset.faultCount(),
              dataset.faultCount() + dataset.items(),
              dataset.firstFaults().get(0).words()));
    }
    return new NewDatasetItems(
        dataset.kind(),
        dataset.training(),
        dataset.validation(),
        dataset.test(),
        dataset.balance().counts(),
        dataset.features(),
        false,
        source,
        warnings,
        dataset.preparation(),
        dataset.arrangement());
  }

  public List<String> labels() {
    return balance.stream().map(ClassCount::name).toList();
  }

  public DatasetDetails details() {
    return new DatasetDetails(
        source, warnings, balance.stream().map(ClassCount::items).toList(), null);
  }

  /** Returns where a split's items come from: a set that the user gave, or the training items. */
  public IndexedItems sourceOf(Split split) {
    return given(split).orElse(training);
  }

  /**
   * Returns the indices of a split's items in {@link #sourceOf}, in the order in which they are
   * stored: with the classes interleaved.
   */
  public LongStream indices(Split split) {
    return given(split)
        .map(items ->
            LongStream.range(0, items.items()).map(new InterleavedOrder(items.items())::indexAt))
        .orElseGet(() -> arrangement.splits().indices(split));
  }

  /** Returns the numbers that the groups and origins have for the items of these splits. */
  IntStream numbers(Split... splits) {
    // With flatMap, an iterator would hold a whole split in memory.
    return Stream.of(splits).map(this::numbersOf).reduce(IntStream.empty(), IntStream::concat);
  }

  public long items() {
    return training.items() + givenItems(Split.VALIDATION) + givenItems(Split.TEST);
  }

  private IntStream numbersOf(Split split) {
    long before =
        given(split).isEmpty()
            ? 0
            : training.items() + (split == Split.TEST ? givenItems(Split.VALIDATION) : 0);
    return indices(split).mapToInt(index -> Math.toIntExact(before + index));
  }

  private long givenItems(Split split) {
    return given(split).map(IndexedItems::items).orElse(0L);
  }

  private Optional<IndexedItems> given(Split split) {
    return switch (split) {
      case TRAINING -> Optional.empty();
      case VALIDATION -> validation;
      case TEST -> test;
    };
  }
}
