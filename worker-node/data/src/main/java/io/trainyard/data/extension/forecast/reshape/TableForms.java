package io.trainyard.data.extension.forecast.reshape;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.NumericColumnFormat;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.forecast.ForecastSource;
import io.trainyard.data.extension.forecast.ForecastReader;
import io.trainyard.data.extension.forecast.ForecastTableReader;
import io.trainyard.data.extension.forecast.TimeCells;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.table.ProfiledTable;
import io.trainyard.data.table.TableHead;
import io.trainyard.data.table.cell.CellParser;
import io.trainyard.data.table.column.TableColumn;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.apache.commons.io.IOUtils;
import org.jspecify.annotations.Nullable;

/**
 * A table after the rewritings that its form needs. Forecasts read only the plain form, so a model
 * stores nothing about the others. Closing deletes what was written. Not thread-safe.
 */
public final class TableForms implements Closeable {
  /** Each form is applied to the result of the forms before it. */
  private static final List<Function<FormSearch, Optional<TableReshape>>> FORMS =
      List.of(
          WideForms::timesAcross,
          TimeForms::periods,
          TimeForms::yearAndPart,
          TimeForms::dateAndHour,
          WideForms::seriesAcross);

  private final List<ProfiledTable> written = new ArrayList<>();
  private final List<DataWarning> notes = new ArrayList<>();
  private FormSearch now;

  private TableForms(FormSearch given) {
    now = given;
  }

  /** Throws INVALID_DATASET if the table has no series that can be forecast. */
  public static ParsedDataset read(TableHead head, Upload upload) throws IOException {
    try (TableForms forms = new TableForms(new FormSearch(head, upload.options(), null))) {
      if (upload.test().isPresent()) {
        forms.goOnWith(PlanFile.below(forms.now, upload), PlanFile.options(head, upload));
      }
      forms.rewrite(false, upload.folder());
      forms.requireTimes();
      ParsedDataset read = ForecastReader.read(forms.now.head(), upload.with(forms.now.options()));
      if (upload.test().isPresent() && read.preparation() instanceof ForecastPreparation model) {
        forms.notes.add(0, PlanFile.checked(model.source(), head, upload));
      }
      if (upload.test().isEmpty()) {
        WideForms.offerAll(forms.now).ifPresent(forms.notes::add);
      }
      for (DataWarning note : forms.notes) {
        read = read.with(note);
      }
      return read;
    }
  }

  /**
   * For a table that was refused as rows: whether it has a column for each of many times, is times
   * and one number in another form, or has regular times and comes with a plan.
   */
  public static boolean isForecast(TableHead head, Upload upload) throws IOException {
    if (upload.options().series().as() != null) {
      return false;
    }
    try (TableForms forms = ofHead(head, upload)) {
      if (upload.test().isEmpty()) {
        TableHead plain = forms.now.head();
        String across = ImportNote.FORECAST_TIMES_ACROSS.name();
        return forms.notes.stream().anyMatch(note -> note.code().equals(across))
            ? plain.columns().size() <= 3
                && ForecastTableReader.hint(plain, forms.now.options(), WideForms.VALUE).isPresent()
            : !forms.notes.isEmpty()
                && ForecastTableReader.isPlainSeries(plain)
                && plain.columns().size() == 2;
      }
      String label = upload.options().label();
      return PlanFile.lacking(head, upload).stream()
          .filter(name -> label == null || name.equalsIgnoreCase(label))
          .anyMatch(name ->
              ForecastTableReader.hint(forms.now.head(), forms.now.options(), name).isPresent());
    }
  }

  /**
   * For a table that no option asks to forecast; empty if it needs no rewriting.
   *
   * @param number the label if it was read as a number
   */
  public static Optional<DataWarning> hint(TableHead head, Upload upload, @Nullable String number)
      throws IOException {
    try (TableForms forms = ofHead(head, upload)) {
      FormSearch table = forms.now;
      String label =
          Objects.equals(table.options().label(), upload.options().label())
              ? number
              : table.options().label();
      return forms.notes.isEmpty()
          ? Optional.empty()
          : ForecastTableReader.hint(table.head(), table.options(), label);
    }
  }

  private static TableForms ofHead(TableHead head, Upload upload) throws IOException {
    TableForms forms = new TableForms(new FormSearch(head, upload.options(), null));
    try {
      forms.rewrite(true, upload.folder());
    } catch (TrainyardException notThatForm) {
      // Nobody has asked for a forecast, so a wrong guess must not refuse the table.
      forms.notes.clear();
    } catch (IOException | RuntimeException e) {
      forms.close();
      throw e;
    }
    return forms;
  }

  /** Opens newer rows in any form. Closing the result deletes what was written. */
  public static ProfiledTable open(ForecastPreparation model, DatasetFile file, Path scratch)
      throws IOException {
    ForecastSource source = model.source();
    Map<String, String> fields =
        new HashMap<>(Map.of("label", source.label(), "timeColumn", source.timeColumn()));
    if (!source.idColumns().isEmpty()) {
      fields.put("idColumn", String.join(",", source.idColumns()));
    }
    UploadOptions options = UploadOptions.of(fields);
    ProfiledTable given =
        ProfiledTable.open(file, scratch, null, null, List.of(source.timeColumn(), source.label()));
    try (TableForms forms =
        new TableForms(new FormSearch(TableHead.of(given, options), options, model))) {
      forms.written.add(given);
      forms.rewrite(false, scratch);
      PlanFile.refuseIfUnexpected(source, forms.now.head().table());
      return forms.written.remove(forms.written.size() - 1);
    } catch (IOException | RuntimeException e) {
      given.close();
      throw e;
    }
  }

  private void rewrite(boolean onlyHead, Path folder) throws IOException {
    for (Function<FormSearch, Optional<TableReshape>> form : FORMS) {
      TableReshape found = form.apply(now).orElse(null);
      if (found != null) {
        goOnWith(found.applyTo(now.head(), onlyHead, folder), found.applyTo(now.optionsByName()));
        notes.add(0, found.note());
      }
    }
  }

  private void goOnWith(ProfiledTable table, UploadOptions options) throws IOException {
    written.add(table);
    now = new FormSearch(TableHead.of(table, options), options, now.model());
  }

  /** Quotes a cell, so that the user sees what was not understood. */
  private void requireTimes() {
    List<TableColumn> time = now.time();
    TableColumn column = time.isEmpty() ? now.head().columns().get(0) : time.get(0);
    if ((time.size() == 1 && column.syntax() != null) || now.hasDates()) {
      return;
    }
    CellParser parser = TimeCells.parser(NumericColumnFormat.DATE_YEAR_FIRST);
    if (time.isEmpty()
        ? now.options().series().timeColumn() == null
        : now.most(column, 1, cell -> Double.isNaN(parser.parse(cell)))) {
      String cell =
          Words.printable(
              now.head()
                  .cells(column)
                  .filter(candidate -> !candidate.isEmpty())
                  .findFirst()
                  .orElse(""));
      throw DatasetErrors.invalidOption(
          "timeColumn", ReasonCode.FORECAST_UNREAD_TIME, column.name(), cell);
    }
  }

  @Override
  public void close() throws IOException {
    IOUtils.close(written.toArray(Closeable[]::new));
  }
}
