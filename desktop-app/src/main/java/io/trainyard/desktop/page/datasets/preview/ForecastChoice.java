package io.trainyard.desktop.page.datasets.preview;

import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.dataset.UploadPreview;
import io.trainyard.contract.forecast.Horizon;
import io.trainyard.contract.internal.label.LabelType;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Whether an uploaded table can be forecast, and the options that do so. */
public final class ForecastChoice {
  /** The horizon for irregular times, whose step is known only once they are read as a forecast. */
  private static final Horizon GUESS = new Horizon(14, "step");

  private ForecastChoice() {}

  /** How far the table is forecast, or would be; empty if it has no dates. */
  static Optional<Horizon> offered(UploadPreview preview) {
    boolean possible =
        preview.tableColumns().stream().anyMatch(column -> column.use() == ColumnUse.DATE);
    return Optional.ofNullable(preview.horizon())
        .or(() -> hinted(preview))
        .or(() -> possible ? Optional.of(GUESS) : Optional.empty());
  }

  private static Optional<Horizon> hinted(UploadPreview preview) {
    return warning(preview, ImportNote.LOOKS_LIKE_FORECAST)
        .map(warning -> warning.values())
        .filter(values -> values.size() > 2 && values.get(1) instanceof Number)
        .map(values -> new Horizon(((Number) values.get(1)).intValue(), values.get(2).toString()));
  }

  /**
   * Whether the label has numbers, even if they are read as classes. Otherwise rows can only be
   * counted.
   */
  static boolean hasAmounts(UploadPreview preview) {
    LabelType label = LabelType.of(preview);
    return hinted(preview).isPresent()
        || (!label.kind().isList()
            && label.names().stream().allMatch(name -> name.matches("[-+]?[\\d.,]+")));
  }

  /** Returns the options that forecast the number of rows, which needs no label. */
  public static UploadOptions counting(UploadOptions options, UploadPreview preview, int steps) {
    Map<String, String> fields = ofLabel(options, preview, steps).fields();
    fields.remove("label");
    fields.put("combine", "count");
    return UploadOptions.of(fields);
  }

  static Optional<DataWarning> warning(UploadPreview preview, ImportNote note) {
    return preview.dataWarnings().stream()
        .filter(warning -> warning.code().equals(note.name()))
        .findFirst();
  }

  /** Whether the columns of the preview are not those of the file, and so cannot be its rows. */
  static boolean isStacked(UploadPreview preview) {
    return warning(preview, ImportNote.FORECAST_TIMES_ACROSS)
        .or(() -> warning(preview, ImportNote.FORECAST_SERIES_ACROSS))
        .isPresent();
  }

  /** Sets one option. Another time step gets its usual horizon: 14 days are not 14 months. */
  public static UploadOptions reading(
      UploadOptions options, UploadPreview preview, String field, String value) {
    Map<String, String> fields = options.fields();
    fields.put(field, value);
    fields.remove(field, "");
    if (fields.containsKey("every") && field.equals("every")) {
      fields.remove("horizon");
    } else if (preview.horizon() != null && !UploadOptions.of(fields).series().wantsForecast()) {
      fields.put("horizon", Integer.toString(preview.horizon().steps()));
    }
    return UploadOptions.of(fields);
  }

  /** Forecasts the label, or counts the rows if that has no amounts. */
  public static UploadOptions with(UploadOptions options, UploadPreview preview, int steps) {
    return preview.horizon() != null || hasAmounts(preview)
        ? ofLabel(options, preview, steps)
        : counting(options, preview, steps);
  }

  /** Keeps the label, unless the master proposes one. Drops the options that a forecast refuses. */
  private static UploadOptions ofLabel(UploadOptions options, UploadPreview preview, int steps) {
    Map<String, String> fields = options.fields();
    Optional.ofNullable(ColumnChoice.classColumn(preview))
        .ifPresent(label -> fields.put("label", label));
    warning(preview, ImportNote.LOOKS_LIKE_FORECAST)
        .ifPresent(hint -> fields.putAll(hint.options()));
    List.of("predict", "testShare", "as", "split").forEach(fields::remove);
    fields.put("horizon", Integer.toString(steps));
    return UploadOptions.of(fields);
  }

  /** Removes the options of a forecast. Its columns of ids and times would ask for recordings. */
  public static UploadOptions without(UploadOptions options) {
    Map<String, String> fields = options.fields();
    if (options.series().wantsForecast()) {
      List.of(
              "horizon",
              "idColumn",
              "timeColumn",
              "every",
              "combine",
              "missing",
              "holidays",
              "keepPartial",
              "keepFarTimes")
          .forEach(fields::remove);
    }
    return UploadOptions.of(fields);
  }
}
