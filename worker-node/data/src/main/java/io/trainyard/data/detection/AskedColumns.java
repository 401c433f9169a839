package io.trainyard.data.detection;

import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.UploadOptions;
import java.util.Optional;
import java.util.stream.Stream;

/** The columns that the options of an upload name. */
public final class AskedColumns {
  private AskedColumns() {}

  /** Their names or numbers, as the user gave them. */
  public static Stream<String> withUse(UploadOptions options, ColumnUse use) {
    return options.columnUses().keySet().stream()
        .filter(name -> options.columnUses().get(name) == use);
  }

  /** The label, by its own option or by its use. */
  public static Optional<String> label(UploadOptions options) {
    return Optional.ofNullable(options.label())
        .or(() -> withUse(options, ColumnUse.CLASS).findFirst());
  }
}
