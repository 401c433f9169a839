package io.trainyard.data.kind;

import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.table.TableHead;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.commons.io.function.IOSupplier;
import org.jspecify.annotations.Nullable;

/** What the readers of tables and recordings ask about a table that may be series to forecast. */
public interface ForecastTables {
  /** Reads the table as series if the user or its form asks for that, and otherwise as given. */
  ParsedDataset readOrElse(TableHead head, Upload upload, IOSupplier<ParsedDataset> other)
      throws IOException;

  /**
   * Suggests a forecast for a table that was read as rows.
   *
   * @param number the label if it was read as a number; null for classes
   * @param other is preferred, unless the table has a form that only forecasts have
   */
  Optional<DataWarning> hintForRows(
      TableHead head, Upload upload, @Nullable String number, Supplier<Optional<DataWarning>> other)
      throws IOException;

  /** Suggests a forecast for a table that was read as recordings. */
  Optional<DataWarning> hintForRecordings(TableHead head, Upload upload) throws IOException;

  /** Throws INVALID_DATASET for a table of only times and one number. */
  void refuseAsRecordings(TableHead head) throws IOException;
}
