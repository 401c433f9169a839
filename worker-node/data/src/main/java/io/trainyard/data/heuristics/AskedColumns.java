package io.trainyard.data.heuristics;

import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.UploadOptions;
import java.util.Optional;
import java.util.stream.Stream;

public final class AskedColumns {
  private AskedColumns() {}

  /** Returns the names or numbers of the columns with this use, as the user gave them. */
  public static Stream<String> withUse(UploadOptions options, ColumnUse use) {
    return options.columnUses().keySet().stream()
        .filter(name -> options.columnUses().get(name) == use);
  }

  /** Returns the column that the option label names, or else the one whose use is CLASS. */
  public static Optional<String> label(UploadOptions options) {
    return Optional.ofNullable(options.label())
        .or(() -> withUse(options, ColumnUse.CLASS).findFirst());
  }
}
