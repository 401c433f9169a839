package io.trainyard.data.extension.forecast.reshape;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.dataset.ReadingOptions;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.forecast.ForecastSource;
import io.trainyard.data.extension.forecast.TimeCells;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.table.ProfiledTable;
import io.trainyard.data.table.TableHead;
import io.trainyard.data.table.cell.CellParser;
import io.trainyard.data.table.column.ColumnDetection;
import io.trainyard.data.table.column.TableColumn;
import java.io.IOException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/** A second table with the coming values of inputs. It becomes the last rows of the first. */
final class PlanFile {
  private PlanFile() {}

  /** The numbers of the history that the second table lacks; one of them is the label. */
  static List<String> lacking(TableHead history, Upload upload) throws IOException {
    try (ProfiledTable plan = open(upload, history.table().layout().names())) {
      int[] places = plan.layout().find(history.table().layout().names());
      return history.columns().stream()
          .filter(
              column -> column.use() == ColumnUse.NUMBER && !isFilled(plan, places[column.index()]))
          .map(TableColumn::name)
          .toList();
    }
  }

  /** If the plan lacks only one number, that is the label. */
  static UploadOptions options(TableHead history, Upload upload) throws IOException {
    List<String> lacking = lacking(history, upload);
    Map<String, String> fields = upload.options().fields();
    if (lacking.size() == 1) {
      fields.putIfAbsent("label", lacking.get(0));
    }
    return UploadOptions.of(fields);
  }

  private static boolean counts(ForecastSource source) {
    return source.reading() != null && source.reading().combine() == ReadingOptions.Combine.COUNT;
  }

  private static boolean isFilled(ProfiledTable plan, int column) {
    return column >= 0 && plan.profiles().get(column).gaps() < plan.profiles().get(column).cells();
  }

  private static ProfiledTable open(Upload upload, List<String> names) throws IOException {
    return ProfiledTable.open(upload.test().orElseThrow(), upload.folder(), null, null, names);
  }

  /** The caller closes the result. */
  static ProfiledTable below(FormSearch history, Upload upload) throws IOException {
    ProfiledTable table = history.head().table();
    try (ProfiledTable plan = open(upload, table.layout().names())) {
      int[] places = plan.layout().find(table.layout().names());
      return table.rewritten(
          upload.folder(),
          out -> {
            out.add(history.names());
            table.forEach(out);
            List<Function<List<String>, String>> cells =
                history.head().columns().stream()
                    .map(column -> cell(column, plan, places[column.index()]))
                    .toList();
            plan.forEach(row -> out.add(cells.stream().map(cell -> cell.apply(row)).toList()));
          });
    }
  }

  /** Rewrites the plan's dates if their format differs, so that 3/4/2026 has one meaning. */
  private static Function<List<String>, String> cell(
      TableColumn column, ProfiledTable plan, int place) {
    NumericColumnFormat own = column.use() == ColumnUse.DATE ? column.syntax() : null;
    NumericColumnFormat other =
        own == null || place < 0 ? own : ColumnDetection.syntaxIn(plan.profiles(), place, own);
    if (other == null || other == own) {
      return row -> place < 0 ? "" : row.get(place);
    }
    CellParser parser = TimeCells.parser(other);
    return row -> {
      double time = parser.parse(row.get(place));
      return Double.isNaN(time)
          ? ""
          : LocalDateTime.ofEpochSecond((long) time, 0, ZoneOffset.UTC).toString();
    };
  }

  /** Throws INVALID_ITEM for a plan that is given to a model which was trained without one. */
  static void refuseIfUnexpected(ForecastSource source, ProfiledTable table) {
    Predicate<String> has = name -> table.layout().find(List.of(name))[0] >= 0;
    List<String> planned = source.inputColumns(false).stream().filter(has).toList();
    if (!has.test(source.label())
        && !counts(source)
        && !planned.isEmpty()
        && source.inputColumns(true).isEmpty()) {
      throw DatasetErrors.invalidItem(
          ReasonCode.FORECAST_NOT_PLANNED,
          table.text().name(),
          source.label(),
          Words.some(planned, 5));
    }
  }

  /** Throws INVALID_DATASET unless the plan names its times and series, and has no values yet. */
  static DataWarning checked(ForecastSource source, TableHead history, Upload upload)
      throws IOException {
    try (ProfiledTable plan = open(upload, history.table().layout().names())) {
      if (counts(source)) {
        throw DatasetErrors.invalidOption("combine", ReasonCode.FORECAST_PLAN_COUNTED);
      }
      if (isFilled(plan, plan.layout().find(List.of(source.label()))[0])) {
        throw DatasetErrors.invalidOption("horizon", ReasonCode.FORECAST_OPTIONS);
      }
      List<String> needed = new ArrayList<>(source.idColumns());
      needed.addAll(
          source.timeParts().isEmpty() ? List.of(source.timeColumn()) : source.timeParts());
      for (String name : needed) {
        if (history.table().layout().names().contains(name)
            && plan.layout().find(List.of(name))[0] < 0) {
          throw DatasetErrors.invalidFile(
              ReasonCode.FORECAST_COLUMN_MISSING, plan.text().name(), name);
        }
      }
      boolean used = !source.inputColumns(true).isEmpty();
      return DataWarning.of(
          used ? ImportNote.FORECAST_PLAN : ImportNote.FORECAST_PLAN_UNUSED,
          Map.of(),
          plan.text().name());
    }
  }
}
