package io.trainyard.data.recording;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.Feature;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.dataset.SeriesPreparation;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.Split;
import io.trainyard.data.item.SplitAssignment;
import io.trainyard.data.item.TextSlots;
import io.trainyard.data.kind.DataReader;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.recording.folder.SensorArchive;
import io.trainyard.data.recording.folder.TableArchive;
import io.trainyard.data.split.SplitChoice;
import io.trainyard.data.split.SplitItems;
import io.trainyard.data.staging.Arrangement;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ItemStaging;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.staging.StagedItemSource;
import io.trainyard.data.staging.StagedItems;
import io.trainyard.data.staging.StagedPool;
import io.trainyard.data.table.StagedNumberLabels;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads recordings in any form as a dataset. The files are read twice, first to plan the items and
 * then to stage them. Blocking; not thread-safe.
 */
public final class RecordingDatasetReader implements DataReader {
  private static final int NAMED = 10;
  private static final Map<String, String> APART = Map.of("joinFiles", "false");

  /** Takes archives of recordings, and whatever the user asks to be read as recordings. */
  @Override
  public boolean recognises(Upload upload) throws IOException {
    UploadOptions options = upload.options();
    if ((options.series().as() != null && !options.series().wantsSeries())
        || options.series().wantsForecast()) {
      return false;
    }
    Optional<SensorArchive> sensors =
        SensorArchive.open(upload.file(), upload.folder(), options, List.of());
    if (sensors.isPresent()) {
      sensors.get().close();
      return true;
    }
    Optional<TableArchive> archive = TableArchive.open(upload.file(), List.of(), false);
    if (archive.isEmpty()) {
      return options.series().wantsSeries();
    }
    try (TableArchive open = archive.get()) {
      return options.series().wantsSeries() || open.looksLikeRecordings();
    }
  }

  /**
   * Reads a table, a .ts file, or an archive of these.
   *
   * @throws TrainyardException INVALID_DATASET if the data is rejected as a whole
   */
  @Override
  public ParsedDataset read(Upload upload) throws IOException {
    UploadOptions options = upload.options();
    RecordingContext context = RecordingContext.of(options, upload.folder(), null, List.of());
    try (TrackFile tracks = TrackFile.open(upload.file(), context, null)) {
      RecordingPlanner first = survey(tracks, options);
      List<String> sensors = first.sensors().common();
      if (first.foundNoSensor() && options.series().joinFiles() == null) {
        // Despite their names, the tables have several recordings each.
        return read(upload.with(options.with(APART)));
      }
      TrackFile chosen =
          tracks instanceof SensorTracks all ? all.only(sensors, first.hasLabelColumn()) : tracks;
      // Survey again if needed: the choice of sensors can change the steps and channels, and a
      // column of labels can change the classes.
      RecordingPlanner planner =
          sensors.size() == 1 || !first.sensors().rare().isEmpty() || first.someLackLabelColumn()
              ? survey(chosen, options)
              : first;
      RecordingContext tested =
          RecordingContext.of(options, upload.folder(), null, planner.classes())
              .joining(sensors)
              .tested();
      return withSensorWarnings(
          stage(
              chosen,
              planner.plan(upload.file().name()),
              upload.test(),
              tested,
              upload.openStaging()),
          sensors,
          Stream.concat(first.sensors().rare().stream(), planner.rareChannels().stream()).toList());
    }
  }

  private static RecordingPlanner survey(TrackFile tracks, UploadOptions options)
      throws IOException {
    RecordingPlanner planner = new RecordingPlanner(options);
    tracks.read(planner);
    return planner;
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

  /** Reads the tracks a second time to stage them. Closes the staging if it fails. */
  static ParsedDataset stage(
      TrackFile tracks,
      RecordingPlanner.Plan plan,
      Optional<DatasetFile> test,
      RecordingContext tested,
      ItemStaging staging)
      throws IOException {
    try {
      staging.classes().mergeSimilar(tested.options().mergesClasses());
      RecordingStaging recordings = new RecordingStaging(plan, staging);
      tracks.read(recordings);
      if (test.isPresent()) {
        try (TrackFile others = TrackFile.open(test.get(), tested, plan.source())) {
          others.read(recordings);
        }
      }
      return toDataset(staging, plan, recordings);
    } catch (IOException | RuntimeException e) {
      staging.close();
      throw e;
    }
  }

  private static ParsedDataset toDataset(
      ItemStaging staging, RecordingPlanner.Plan plan, RecordingStaging recordings)
      throws IOException {
    List<String> warnings = new ArrayList<>(recordings.warnings());
    warnings.addAll(staging.check(plan.numbers().isPresent()));
    StagedPool pool = staging.pool(recordings.itemBytes(), plan.numbers().isPresent());
    SplitChoice choice = new SplitChoice(pool, staging.holdOut());
    Arrangement arrangement =
        recordings.groups().arrange(staging, choice, recordings.originColumns());
    SplitAssignment splits = arrangement.splits();
    NumberLabel number =
        StagedNumberLabels.fit(RecordingLabels.nameIn(plan.source()), pool, splits, warnings);
    List<Feature> scales = scales(pool.training(), splits, plan.channels(), plan.steps());
    SeriesPreparation preparation =
        new SeriesPreparation(scales, plan.steps(), plan.source(), number);
    Function<StagedItems, IndexedItems> items = some -> standardised(some, preparation);
    List<ItemSample> samples =
        new RecordingData(preparation).samples(items.apply(pool.training()), pool.classes());
    SplitItems.Preview preview =
        new SplitItems.Preview(List.of(), preparation.channelNames(), samples, List.of());
    return new SplitItems(staging, choice, arrangement)
        .toDataset(DatasetManifest.SERIES_CLASSIFICATION, items, preparation, preview, warnings);
  }

  private static IndexedItems standardised(StagedItems staged, SeriesPreparation preparation) {
    int channels = preparation.channels().size();
    StagedItemSource.Encoder standardise =
        (item, into) -> {
          for (float value : preparation.item(values(item, channels, preparation.steps()))) {
            into.putFloat(value);
          }
        };
    ItemShape shape = new ItemShape(preparation.itemShape());
    return new StagedItemSource(staged, shape, NumberFormat.FLOAT, TextSlots.NONE, standardise);
  }

  /** The mean and the deviation of each channel in the training split (Welford, 1962). */
  private static List<Feature> scales(
      StagedItems staged, SplitAssignment splits, List<String> names, int steps)
      throws IOException {
    double[] means = new double[names.size()];
    double[] squares = new double[names.size()];
    long seen = 0;
    for (long index = 0; index < staged.items(); index++) {
      if (splits.splitOf(index) == Split.TRAINING) {
        double[][] values = values(staged.get(index), names.size(), steps);
        for (int channel = 0; channel < means.length; channel++) {
          for (int step = 0; step < steps; step++) {
            double distance = values[channel][step] - means[channel];
            means[channel] += distance / (seen + step + 1);
            squares[channel] += distance * (values[channel][step] - means[channel]);
          }
        }
        seen += steps;
      }
    }
    long count = seen;
    return IntStream.range(0, means.length)
        .mapToObj(i ->
            new Feature(names.get(i), means[i], squares[i] > 0 ? Math.sqrt(squares[i] / count) : 1))
        .toList();
  }

  private static double[][] values(ByteBuffer item, int channels, int steps) {
    double[][] values = new double[channels][steps];
    for (double[] channel : values) {
      Arrays.setAll(channel, step -> item.getFloat());
    }
    return values;
  }
}
