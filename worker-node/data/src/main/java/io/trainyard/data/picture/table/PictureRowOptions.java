package io.trainyard.data.picture.table;

import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.SeriesOptions;
import io.trainyard.contract.dataset.SplitKind;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.table.column.ColumnsBesidePictures;
import java.util.Map;
import java.util.Optional;

/** What the options of an upload say about reading the rows of a table as pictures. */
public record PictureRowOptions(UploadOptions options) {
  /** This many columns, such as a coarser label, may stand beside a column of whole pictures. */
  private static final int MAX_OTHER_COLUMNS = 3;

  public boolean asked() {
    return options.series().as() == SeriesOptions.ReadAs.PICTURES;
  }

  /** Throws INVALID_DATASET if pictures cannot follow an option. */
  public void refuseObstacle() {
    Optional<String> field = obstacle();
    if (field.isPresent()) {
      throw DatasetErrors.invalidOption(
          field.get(), ReasonCode.OPTION_NOT_FOR_PICTURE_ROWS, field.get());
    }
  }

  /** Returns whether no option says what the rows are, so that the master detects it. */
  public boolean isOpen() {
    return options.series().equals(SeriesOptions.NONE);
  }

  /**
   * Returns whether nothing would be lost that a table uses: no option, and no further inputs.
   *
   * @param whole whether one column has the whole pictures, which a table cannot use as an input
   */
  public boolean allowGuess(ColumnsBesidePictures others, boolean whole) {
    return hasNoTableOption() && others.informative().size() <= 1 + (whole ? MAX_OTHER_COLUMNS : 0);
  }

  private boolean hasNoTableOption() {
    return obstacle().isEmpty()
        && options.textColumns().isEmpty()
        && options.columnUses().values().stream().allMatch(ColumnUse.CLASS::equals);
  }

  /** The field of an option that pictures cannot follow. */
  private Optional<String> obstacle() {
    if (options.predict() == LabelKind.TAGS) {
      return Optional.of("predict");
    }
    if (options.groupColumn() != null) {
      return Optional.of("group");
    }
    if (options.split() == SplitKind.TIME) {
      return Optional.of("split");
    }
    return options.series().wantsForecast() ? Optional.of("horizon") : Optional.empty();
  }

  public static DataWarning offer(String columns) {
    return DataWarning.of(ImportNote.LOOKS_LIKE_PICTURES, Map.of("as", "pictures"), columns);
  }
}
