package io.trainyard.data.recording;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.dataset.SeriesPreparation;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.item.SplitAssignment;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.split.SplitChoice;
import io.trainyard.data.staging.Arrangement;
import io.trainyard.data.staging.DatasetCheck;
import io.trainyard.data.staging.DatasetFaults;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ItemStaging;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.staging.StagedItems;
import io.trainyard.data.table.StagedNumberLabels;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads recordings in any form as a dataset. The files are read twice, first to plan the items and
 * then to stage them. Blocking; not thread-safe.
 */
final class RecordingDatasetReader {
  private static final int NAMED = 10;
  private static final Map<String, String> APART = Map.of("joinFiles", "false");

  private final ItemStaging staging;
  private final Survey.Plan plan;
  private final RecordingStaging recordings;

  private RecordingDatasetReader(ItemStaging staging, Survey.Plan plan) {
    this.staging = staging;
    this.plan = plan;
    this.recordings = new RecordingStaging(plan, staging);
  }

  /**
   * Reads a table, a .ts file, or an archive of these.
   *
   * @throws TrainyardException INVALID_DATASET if the data is rejected as a whole
   */
  static ParsedDataset read(Upload upload) throws IOException {
    UploadOptions options = upload.options();
    Reading reading = Reading.of(options, upload.folder(), null, List.of());
    try (TrackFile tracks = TrackFile.open(upload.file(), reading, null)) {
      Survey first = survey(tracks, options);
      List<String> sensors = first.sensors().common();
      if (first.foundNoSensor() && options.series().joinFiles() == null) {
        // Despite their names, the tables have several recordings each.
        Map<String, String> fields = options.fields();
        fields.putAll(APART);
        return read(upload.with(UploadOptions.of(fields)));
      }
      TrackFile chosen =
          tracks instanceof SensorTracks all ? all.only(sensors, first.hasLabelColumn()) : tracks;
      // The choice of sensors can change the steps and the names of the channels, and a column of
      // labels the classes.
      Survey survey =
          sensors.size() == 1 || !first.sensors().rare().isEmpty() || first.someLackLabelColumn()
              ? survey(chosen, options)
              : first;
      Reading tested =
          Reading.of(options, upload.folder(), null, survey.classes()).joining(sensors).tested();
      return withSensorWarnings(
          stage(
              chosen,
              survey.plan(upload.file().name()),
              upload.test(),
              tested,
              upload.openStaging()),
          sensors,
          Stream.concat(first.sensors().rare().stream(), survey.rareChannels().stream()).toList());
    }
  }

  private static Survey survey(TrackFile tracks, UploadOptions options) throws IOException {
    Survey survey = new Survey(options);
    tracks.read(survey);
    return survey;
  }

  private static ParsedDataset withSensorWarnings(
      ParsedDataset dataset, List<String> sensors, List<String> rare) {
    ParsedDataset warned =
        rare.isEmpty()
            ? dataset
            : dataset.with(
                DataWarning.of(ImportNote.SENSORS_RARE, Map.of(), Words.some(rare, NAMED)));
    return sensors.size() < 2
        ? warned
        : warned.with(DataWarning.of(ImportNote.SENSORS_JOINED, APART, Words.some(sensors, NAMED)));
  }

  /** The second reading. Closes the staging if it fails. */
  static ParsedDataset stage(
      TrackFile tracks,
      Survey.Plan plan,
      Optional<DatasetFile> test,
      Reading tested,
      ItemStaging staging)
      throws IOException {
    try {
      staging.classes().mergeSimilar(tested.options().mergesClasses());
      RecordingDatasetReader reader = new RecordingDatasetReader(staging, plan);
      tracks.read(reader.recordings);
      if (test.isPresent()) {
        try (TrackFile others = TrackFile.open(test.get(), tested, plan.source())) {
          others.read(reader.recordings);
        }
      }
      return reader.toDataset();
    } catch (IOException | RuntimeException e) {
      staging.close();
      throw e;
    }
  }

  private ParsedDataset toDataset() throws IOException {
    List<String> warnings = new ArrayList<>(recordings.warnings());
    DatasetFaults faults = recordings.faults();
    boolean number = plan.numbers().isPresent();
    warnings.addAll(DatasetCheck.check(staging, faults, number));
    int bytes = recordings.itemBytes();
    SplitChoice choice = new SplitChoice(staging.pool(bytes, number), staging.holdOut());
    Arrangement arrangement =
        recordings.groups().arrange(staging, choice, recordings.originColumns());
    SeriesPreparation preparation = preparation(arrangement.splits(), warnings);
    RecordingItems training = new RecordingItems(staging.trainingItems(bytes), preparation);
    return new ParsedDataset(
        DatasetManifest.SERIES_CLASSIFICATION,
        training,
        staging.validationItems(bytes).map(items -> new RecordingItems(items, preparation)),
        staging.testItems(bytes).map(items -> new RecordingItems(items, preparation)),
        choice.previewBalance(arrangement.splits()),
        List.of(),
        preparation.channelNames(),
        RecordingSamples.pick(training, choice.pool().classes()),
        faults.count(),
        faults.first(),
        warnings,
        preparation,
        List.of(),
        arrangement,
        staging::close);
  }

  private SeriesPreparation preparation(SplitAssignment splits, List<String> warnings)
      throws IOException {
    int bytes = recordings.itemBytes();
    StagedItems training = staging.trainingItems(bytes);
    NumberLabel number = null;
    if (plan.numbers().isPresent()) {
      String name = Labels.nameIn(plan.source());
      number =
          StagedNumberLabels.fit(
              name, training, splits, staging.validationItems(bytes), staging.testItems(bytes));
      warnings.addAll(StagedNumberLabels.warnings(name, number));
    }
    return new SeriesPreparation(
        RecordingItems.scales(training, splits, plan.channels(), plan.steps()),
        plan.steps(),
        plan.source(),
        number);
  }
}
