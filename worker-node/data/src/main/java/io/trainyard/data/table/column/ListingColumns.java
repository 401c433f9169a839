package io.trainyard.data.table.column;

import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.table.file.TableLayout;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The columns of a table that only lists items, such as pictures, with their labels. */
public final class ListingColumns {
  private final TableLayout layout;
  private final List<ColumnProfile> profiles;
  private final ColumnTypeDetection rules;

  public ListingColumns(TableLayout layout, List<ColumnProfile> profiles) {
    this(layout, profiles, UploadOptions.NONE);
  }

  public ListingColumns(TableLayout layout, List<ColumnProfile> profiles, UploadOptions options) {
    this.layout = layout;
    this.profiles = profiles;
    this.rules = ColumnDetection.rules(layout, profiles, options);
  }

  /** The names of the columns with numbers that are neither ids nor constant. */
  public List<String> numbers() {
    return IntStream.range(0, profiles.size())
        .mapToObj(this::column)
        .filter(column -> column.use() == ColumnUse.NUMBER)
        .filter(column -> UninformativeColumns.isInformative(column, layout))
        .map(TableColumn::name)
        .toList();
  }

  /**
   * Returns a column as the label.
   *
   * @param kind null for what the cells suggest
   */
  public TableColumn label(String name, @Nullable LabelKind kind) {
    return label(column(layout.names().indexOf(name)), kind);
  }

  /** Creates the column of labels that were collected elsewhere. */
  public static TableColumn label(String name, ColumnProfile labels, @Nullable LabelKind kind) {
    return label(new ColumnTypeDetection(false, null).understand(0, name, labels, null), kind);
  }

  private static TableColumn label(TableColumn column, @Nullable LabelKind kind) {
    // Unlike rows, a few pictures are enough for a class.
    boolean repeated = column.profile().values() >= 2L * column.profile().texts().size();
    boolean codes =
        kind == null
            && repeated
            && !column.profile().hasManyTexts()
            && column.use() == ColumnUse.NUMBER
            && NumberLabelDetection.hasCodes(column, repeated);
    return NumberLabelDetection.asLabel(column, codes ? LabelKind.CLASSES : kind);
  }

  public TableColumn column(int index) {
    return rules.understand(index, layout.names().get(index), profiles.get(index), null);
  }
}
