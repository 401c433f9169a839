package io.trainyard.data.recording;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.SeriesSource;
import io.trainyard.data.staging.ClassNumbering;
import io.trainyard.data.table.TableHead;
import io.trainyard.data.table.cell.CellParser;
import io.trainyard.data.table.cell.CellText;
import io.trainyard.data.table.column.ColumnProfile;
import io.trainyard.data.table.column.ListingColumns;
import io.trainyard.data.table.column.TableColumn;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Decides whether the labels of recordings are classes or a number. Not thread-safe. */
final class RecordingLabels {
  /** The names of a label that has no column. */
  static final String CLASS = "class";

  static final String NUMBER = "number";

  private final ColumnProfile profile = new ColumnProfile(ClassNumbering.MAX_CLASSES);

  void add(String label) {
    profile.add(CellText.of(label));
  }

  /**
   * Returns how to read the numbers; empty for classes. Call it once.
   *
   * @param asked null for what the file declares or the labels suggest
   */
  Optional<CellParser> numbers(SeriesSource source, @Nullable LabelKind asked) {
    profile.finish();
    LabelKind kind = asked;
    if (kind == null && (source.form() == SeriesSource.Form.TS || source.labelColumn() == null)) {
      kind = NUMBER.equals(source.labelColumn()) ? LabelKind.NUMBER : LabelKind.CLASSES;
    }
    TableColumn label = ListingColumns.label(nameIn(source), profile, kind);
    return label.isNumberLabel() ? Optional.of(TableHead.parser(label)) : Optional.empty();
  }

  static String nameIn(SeriesSource source) {
    return Words.printable(Objects.requireNonNullElse(source.labelColumn(), "label"));
  }
}
