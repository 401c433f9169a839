package io.trainyard.data.staging;

import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.SplitAssignment;
import io.trainyard.data.origin.OriginFile;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * How the items of an upload are stored. Groups and origins count through the training items, a
 * given validation set and a given test set.
 *
 * @param splits of the training items
 * @param origins empty if the format has none
 * @param columns names of the cells in the origins
 * @param warnings about what can make a model look better than it is
 */
public record Arrangement(
    SplitAssignment splits,
    Optional<StagedGroups> groups,
    List<OriginFile> origins,
    List<String> columns,
    List<DataWarning> warnings) {
  public Arrangement {
    origins = List.copyOf(origins);
    columns = List.copyOf(columns);
    warnings = List.copyOf(warnings);
  }

  /** Arranges IDX files and generated items, whose splits follow from their positions. */
  public static Arrangement byPosition(IndexedItems items, boolean withTest) throws IOException {
    SplitAssignment splits =
        withTest
            ? SplitAssignment.withValidation(items.items())
            : SplitAssignment.withValidationAndTest(items.items(), items.classes(), items::label);
    return new Arrangement(splits, Optional.empty(), List.of(), List.of(), List.of());
  }
}
