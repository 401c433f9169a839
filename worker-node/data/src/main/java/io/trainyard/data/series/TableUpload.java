package io.trainyard.data.series;

import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.SeriesOptions;
import io.trainyard.contract.dataset.SplitKind;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.series.folder.SensorArchive;
import io.trainyard.data.series.folder.TableArchive;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.HoldOut;
import io.trainyard.data.staging.ItemStaging;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.staging.StagingLimits;
import io.trainyard.data.table.ProfiledTable;
import io.trainyard.data.table.TableDatasetReader;
import io.trainyard.data.table.file.TableText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An uploaded table, which is read as recordings if the user says so or its form is clear, and
 * otherwise as independent rows. Blocking.
 *
 * @param folder where the items are staged until the dataset is closed
 */
public record TableUpload(
    DatasetFile file,
    Optional<DatasetFile> test,
    UploadOptions options,
    Path folder,
    StagingLimits limits) {
  /** Whether an archive is to be read by {@link #readRecordings}. */
  public boolean isArchiveOfRecordings() throws IOException {
    if (options.series().as() == SeriesOptions.ReadAs.TABLE) {
      return false;
    }
    Optional<SensorArchive> sensors = SensorArchive.open(file, folder, options, List.of());
    if (sensors.isPresent()) {
      sensors.get().close();
      return true;
    }
    Optional<TableArchive> archive = TableArchive.open(file, List.of(), false);
    if (archive.isEmpty()) {
      return options.series().wantsSeries();
    }
    try (TableArchive open = archive.get()) {
      return options.series().wantsSeries() || open.looksLikeRecordings();
    }
  }

  public ParsedDataset readRecordings() throws IOException {
    return SeriesDatasetReader.read(file, test, options, folder, limits, HoldOut.of(options));
  }

  /** Throws INVALID_DATASET if the file is rejected as a whole. */
  public ParsedDataset read() throws IOException {
    if (isArchiveOfRecordings()) {
      return readRecordings();
    }
    try (TableText text = TableText.open(file, folder)) {
      text.checkLabel(options.label());
      return TsFile.startsLike(text.head())
          ? readRecordings()
          : read(ProfiledTable.of(text, options.delimiter(), options.header()));
    }
  }

  private ParsedDataset read(ProfiledTable table) throws IOException {
    TableHead head = TableHead.of(table, options);
    if (options.split() != SplitKind.TIME || options.series().as() == null) {
      SeriesDetection.refuseForecast(head);
    }
    if (!isOpen()) {
      return readRows(table);
    }
    Reading reading = Reading.of(options, folder, null, List.of());
    SeriesDetection detection = new SeriesDetection(head, RoleDetection.find(head, reading));
    Optional<ParsedDataset> recordings =
        detection.isPublished() || detection.mayHaveSteps()
            ? readIfClear(new TableTracks(table, reading), detection.isPublished())
            : Optional.empty();
    if (recordings.isPresent()) {
      return recordings
          .get()
          .with(DataWarning.of(ImportNote.READ_AS_RECORDINGS, Map.of("as", "table")));
    }
    return detection.looksWide()
        ? readRows(table)
            .with(DataWarning.of(ImportNote.LOOKS_LIKE_RECORDINGS, Map.of("as", "series")))
        : readRows(table);
  }

  /** Whether no option says that the rows are independent. */
  private boolean isOpen() {
    return options.series().as() == null
        && options.split() == null
        && options.textColumns().isEmpty()
        && options.columnUses().values().stream().allMatch(ColumnUse.LEFT_OUT::equals);
  }

  private Optional<ParsedDataset> readIfClear(TableTracks tracks, boolean clear)
      throws IOException {
    Survey survey = new Survey(options);
    Survey.Plan plan;
    try {
      tracks.read(survey);
      plan = survey.plan(file.name());
    } catch (TrainyardException e) {
      // What cannot be recordings is a table, whose reader names the faults of the file.
      return Optional.empty();
    }
    if (!clear && !SeriesDetection.isClear(plan)) {
      return Optional.empty();
    }
    Reading tested = Reading.of(options, folder, null, survey.classes()).tested();
    return Optional.of(
        SeriesDatasetReader.stage(
            tracks, plan, test, tested, ItemStaging.open(folder, limits, HoldOut.of(options))));
  }

  private ParsedDataset readRows(ProfiledTable table) throws IOException {
    return TableDatasetReader.read(table, test, options, folder, limits, HoldOut.of(options));
  }
}
