package io.trainyard.data.recording;

import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.DataKinds;
import io.trainyard.data.kind.DataReader;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.picture.PixelTableReader;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.table.ProfiledTable;
import io.trainyard.data.table.TableDatasetReader;
import io.trainyard.data.table.TableHead;
import io.trainyard.data.table.file.ParquetParts;
import io.trainyard.data.table.file.TableText;
import io.trainyard.data.tags.TagSurvey;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads a table, also one in Parquet parts: as pictures, as series to forecast or as recordings if
 * its form is clear, and otherwise as independent rows.
 */
public final class TableUploadReader implements DataReader {
  @Override
  public boolean recognises(Upload upload) throws IOException {
    boolean table = upload.sentAs() == Upload.SentAs.TABLE || ParquetParts.areIn(upload.file());
    if (!table) {
      refuseHorizon(upload.options());
    }
    return table;
  }

  /** The option must not be ignored, or the user would get classes instead of a forecast. */
  private static void refuseHorizon(UploadOptions options) {
    if (options.series().wantsForecast()) {
      throw DatasetErrors.invalidOption("horizon", ReasonCode.FORECAST_NEEDS_ONE_TABLE);
    }
  }

  @Override
  public ParsedDataset read(Upload upload) throws IOException {
    UploadOptions options = upload.options();
    try (TableText text =
        TableText.open(
            upload.file().withLabelLists(TagSurvey.possibleColumns(options)), upload.folder())) {
      text.checkLabel(options.label());
      if (TsFile.startsLike(text.head())) {
        refuseHorizon(options);
        return new RecordingDatasetReader().read(upload);
      }
      ProfiledTable table = ProfiledTable.of(text, options);
      return PixelTableReader.read(upload, table, () -> read(upload, table));
    }
  }

  private static ParsedDataset read(Upload upload, ProfiledTable table) throws IOException {
    UploadOptions options = upload.options();
    if (options.predict() == LabelKind.TAGS && !options.series().wantsForecast()) {
      return TableDatasetReader.read(table, upload);
    }
    TableHead head = TableHead.of(table, options);
    return DataKinds.FORECASTS.readOrElse(head, upload, () -> readUnasked(upload, head));
  }

  private static ParsedDataset readUnasked(Upload upload, TableHead head) throws IOException {
    UploadOptions options = upload.options();
    ProfiledTable table = head.table();
    if (!isOpen(options)) {
      return TableDatasetReader.read(table, upload);
    }
    RecordingContext context = RecordingContext.of(options, upload.folder(), null, List.of());
    RecordingDetection detection = new RecordingDetection(head, RoleDetection.find(head, context));
    Optional<ParsedDataset> recordings =
        detection.isPublished() || detection.mayHaveSteps()
            ? readIfClear(upload, new TableTracks(table, context), detection.isPublished())
            : Optional.empty();
    if (recordings.isPresent()) {
      ParsedDataset read =
          recordings
              .get()
              .with(DataWarning.of(ImportNote.READ_AS_RECORDINGS, Map.of("as", "table")));
      return DataKinds.FORECASTS.hintForRecordings(head, upload).map(read::with).orElse(read);
    }
    ParsedDataset rows = TableDatasetReader.read(table, upload);
    String number =
        LabelKind.of(rows.preparation()).hasClasses() ? null : rows.balance().names().get(0);
    return DataKinds.FORECASTS
        .hintForRows(head, upload, number, () -> hintAtRecordings(detection))
        .map(rows::with)
        .orElse(rows);
  }

  private static Optional<DataWarning> hintAtRecordings(RecordingDetection detection) {
    return detection.looksWide()
        ? Optional.of(DataWarning.of(ImportNote.LOOKS_LIKE_RECORDINGS, Map.of("as", "series")))
        : Optional.empty();
  }

  /** Returns whether no option says that the rows are independent. */
  private static boolean isOpen(UploadOptions options) {
    return options.series().as() == null
        && options.split() == null
        && options.textColumns().isEmpty()
        && options.columnUses().values().stream().allMatch(ColumnUse.LEFT_OUT::equals);
  }

  private static Optional<ParsedDataset> readIfClear(
      Upload upload, TableTracks tracks, boolean clear) throws IOException {
    RecordingPlanner planner = new RecordingPlanner(upload.options());
    RecordingPlanner.Plan plan;
    try {
      tracks.read(planner);
      plan = planner.plan(upload.file().name());
    } catch (TrainyardException e) {
      // What cannot be recordings is a table, whose reader names the faults of the file.
      return Optional.empty();
    }
    if (!clear && !RecordingDetection.isClear(plan)) {
      return Optional.empty();
    }
    RecordingContext tested =
        RecordingContext.of(upload.options(), upload.folder(), null, planner.classes()).tested();
    return Optional.of(
        RecordingDatasetReader.stage(tracks, plan, upload.test(), tested, upload.openStaging()));
  }
}
