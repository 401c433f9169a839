package io.trainyard.data.table.column;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.item.Split;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.table.file.TableLayout;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The other columns of a table whose rows hold pictures: the label, the split, and the rest. */
public final class ColumnsBesidePictures {
  private static final int MAX_NAMED = 8;

  private final ListingColumns listing;
  private final TableLayout layout;
  private final List<TableColumn> columns;

  /** Takes the positions of these columns. */
  public ColumnsBesidePictures(
      TableLayout layout,
      List<ColumnProfile> profiles,
      UploadOptions options,
      List<Integer> positions) {
    this.layout = layout;
    this.listing = new ListingColumns(layout, profiles, options);
    this.columns = positions.stream().map(listing::column).toList();
  }

  /** The split that a cell such as Training names. FER2013 validates on its public test. */
  public static Optional<Split> splitOf(String cell) {
    return switch (cell.toLowerCase(Locale.ROOT)) {
      case "train", "training" -> Optional.of(Split.TRAINING);
      case "val", "valid", "validation", "publictest" -> Optional.of(Split.VALIDATION);
      case "test", "testing", "privatetest" -> Optional.of(Split.TEST);
      default -> Optional.empty();
    };
  }

  /** The column all of whose cells name splits. */
  public Optional<TableColumn> split() {
    return columns.stream().filter(ColumnsBesidePictures::namesSplits).findFirst();
  }

  private static boolean namesSplits(TableColumn column) {
    List<String> texts = column.profile().someTexts();
    return !texts.isEmpty()
        && !column.profile().hasManyTexts()
        && texts.stream().allMatch(text -> splitOf(text).isPresent());
  }

  /** Returns the columns that a table would use or predict, so no ids, constants or splits. */
  public List<String> informative() {
    return columns.stream()
        .filter(column -> !namesSplits(column))
        .filter(column -> UninformativeColumns.isInformative(column, layout))
        .map(TableColumn::name)
        .toList();
  }

  /** Returns the columns with a usual name for a label, or else the informative ones. */
  public List<String> possibleLabels() {
    List<String> named =
        columns.stream().filter(ClassColumn::hasClassName).map(TableColumn::name).toList();
    if (!named.isEmpty()) {
      return named;
    }
    // Without a header, numbers that all differ would count as ids.
    return columns.size() == 1 && !layout.header() ? List.of(columns.get(0).name()) : informative();
  }

  public static boolean hasLabelName(String column) {
    return ClassColumn.isClassName(column);
  }

  public static TrainyardException question(List<String> possible) {
    return DatasetErrors.unclearLabel(
        "Which column has the labels of the pictures? It could be one of these: %s. Name it with the option label (--label)."
            .formatted(Words.some(possible, MAX_NAMED)),
        possible);
  }

  /** A column as the label; throws INVALID_DATASET if it has neither classes nor numbers. */
  public TableColumn label(String name, @Nullable LabelKind kind) {
    TableColumn column = listing.column(layout.names().indexOf(name));
    if (column.profile().gaps() == column.profile().cells()) {
      throw DatasetErrors.invalidOption("label", ReasonCode.CLASSES_EMPTY, name);
    }
    return listing.label(name, kind);
  }
}
