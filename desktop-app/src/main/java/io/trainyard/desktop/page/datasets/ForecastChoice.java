package io.trainyard.desktop.page.datasets;

import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.dataset.UploadPreview;
import io.trainyard.contract.forecast.Horizon;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Whether an uploaded table can be forecast, and the options that do so. */
final class ForecastChoice {
  /** For irregular times, whose step only the reading as a forecast finds. */
  private static final Horizon GUESS = new Horizon(14, "step");

  private ForecastChoice() {}

  /** How far the table is forecast, or would be; empty if it has no dates or no number. */
  static Optional<Horizon> offered(UploadPreview preview) {
    boolean possible =
        preview.numberLabel() != null
            && preview.tableColumns().stream().anyMatch(column -> column.use() == ColumnUse.DATE);
    return Optional.ofNullable(preview.horizon())
        .or(() -> hinted(preview))
        .or(() -> possible ? Optional.of(GUESS) : Optional.empty());
  }

  private static Optional<Horizon> hinted(UploadPreview preview) {
    return preview.dataWarnings().stream()
        .filter(warning -> warning.code().equals(ImportNote.LOOKS_LIKE_FORECAST.name()))
        .map(warning -> warning.values())
        .filter(values -> values.size() > 2 && values.get(1) instanceof Number)
        .map(values -> new Horizon(((Number) values.get(1)).intValue(), values.get(2).toString()))
        .findFirst();
  }

  /** Keeps the label. Drops the options that a forecast refuses. */
  static UploadOptions with(UploadOptions options, UploadPreview preview, int steps) {
    Map<String, String> fields = options.fields();
    Optional.ofNullable(ColumnChoice.classColumn(preview))
        .ifPresent(label -> fields.put("label", label));
    List.of("predict", "testShare").forEach(fields::remove);
    fields.put("horizon", Integer.toString(steps));
    return UploadOptions.of(fields);
  }

  /** Without a horizon, the columns of ids and times would ask for recordings. */
  static UploadOptions without(UploadOptions options) {
    Map<String, String> fields = options.fields();
    if (fields.remove("horizon") != null) {
      List.of("idColumn", "timeColumn").forEach(fields::remove);
    }
    return UploadOptions.of(fields);
  }
}
