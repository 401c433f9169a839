package io.trainyard.data.recording;

import io.trainyard.contract.dataset.DatasetFault;
import io.trainyard.contract.dataset.SeriesOptions;
import io.trainyard.contract.dataset.SeriesPreparation;
import io.trainyard.contract.dataset.SeriesSource;
import io.trainyard.contract.dataset.SeriesSource.Form;
import io.trainyard.contract.dataset.SeriesSource.Windows;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.data.item.Split;
import io.trainyard.data.recording.sensor.CommonNames;
import io.trainyard.data.staging.ClassNumbering;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.table.cell.CellParser;
import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Looks at the tracks of a first reading to plan the items. Not thread-safe. */
final class RecordingPlanner implements TrackSink {
  /** If more than one in this many tracks changes its label, the tracks are logs. */
  private static final int RARE = 10;

  /** Among this many tracks or more, a single one that changes its label is a mistake. */
  private static final int FEW_TRACKS = 6;

  private static final int MIN_WINDOW = 16;
  private static final int MAX_WINDOW = 128;
  private static final int NUMBER_WINDOW = 64;
  private static final int WINDOWS_OF_RUN = 3;

  private final UploadOptions options;
  private final RecordingLabels labels = new RecordingLabels();
  private final Map<List<String>, Integer> channelLists = new LinkedHashMap<>();
  private final Map<String, Long> stepsOfLabel = new HashMap<>();
  private final CommonNames sensors = new CommonNames();
  private final CommonNames sensorChannels = new CommonNames();
  private final LengthHistogram lengths = new LengthHistogram();
  private final LengthHistogram runs = new LengthHistogram();
  private @Nullable SeriesSource source;
  private @Nullable DatasetFault firstFault;
  private boolean firstLacksSensor;
  private int tracks;
  private int changing;
  private int withLabelColumn;
  private long steps;

  /**
   * How the tracks become items.
   *
   * @param numbers reads a label that is a number; empty for classes
   * @param tracks how many there are outside of a test set
   * @param stepsOfLabel for classes, how many steps each has
   * @param usualRun for how many steps a label usually stays the same
   */
  record Plan(
      SeriesSource source,
      List<String> channels,
      int steps,
      Optional<CellParser> numbers,
      int tracks,
      long allSteps,
      Map<String, Long> stepsOfLabel,
      int usualRun) {}

  RecordingPlanner(UploadOptions options) {
    this.options = options;
  }

  @Override
  public void add(Track track) {
    if (track.place().split() == Split.TEST) {
      return;
    }
    source = source == null ? track.place().source() : source;
    tracks++;
    steps += track.length();
    changing += track.changesLabel() ? 1 : 0;
    if (track.place().source().sensors() == null) {
      channelLists.merge(track.channels(), 1, Integer::sum);
    } else {
      sensors.add(track.place().source().joinedSensors());
      sensorChannels.add(track.channels());
      if (track.place().source().labelColumn() != null && withLabelColumn++ == 0) {
        source = track.place().source();
      }
    }
    lengths.add(track.length());
    for (Segment run : Segment.of(track, true)) {
      String label = track.labelAt(run.from());
      if (!label.isEmpty()) {
        labels.add(label);
        runs.add(run.length());
      }
      if (stepsOfLabel.size() <= ClassNumbering.MAX_CLASSES) {
        stepsOfLabel.merge(label, (long) run.length(), Long::sum);
      }
    }
  }

  @Override
  public void fault(DatasetFault fault) {
    firstFault = firstFault == null ? fault : firstFault;
  }

  @Override
  public void noSensor(String recording) throws IOException {
    firstLacksSensor |= firstFault == null;
    TrackSink.super.noSensor(recording);
  }

  /** Returns whether tables were to be joined, but none had the steps of one recording. */
  boolean foundNoSensor() {
    return source == null && firstLacksSensor;
  }

  boolean hasLabelColumn() {
    return withLabelColumn > 0;
  }

  boolean someLackLabelColumn() {
    return hasLabelColumn() && withLabelColumn < tracks;
  }

  CommonNames sensors() {
    return sensors;
  }

  /** The channels of joined sensors that too many recordings lack. */
  List<String> rareChannels() {
    return sensorChannels.rare();
  }

  List<String> classes() {
    return List.copyOf(stepsOfLabel.keySet());
  }

  /** Call it once. Throws INVALID_DATASET if no items can be made. */
  Plan plan(String file) {
    if (source == null) {
      throw DatasetErrors.invalidFile(
          file
              + " has no recordings to learn from"
              + (firstFault == null ? "." : ": " + firstFault.words() + "."));
    }
    List<String> channels =
        channelLists.isEmpty()
            ? sensorChannels.common()
            : Collections.max(channelLists.entrySet(), Map.Entry.comparingByValue()).getKey();
    if (channels.size() > SeriesPreparation.MAX_CHANNELS) {
      throw DatasetErrors.invalidFile(
          "%s has more than the limit of %d channels."
              .formatted(file, SeriesPreparation.MAX_CHANNELS));
    }
    if (runs.isEmpty()) {
      throw DatasetErrors.invalidFile(
          file
              + " has no recording with a label and values."
              + (source.sensors() == null
                  ? ""
                  : " Put the folders of the recordings into a folder for each class, and add the folder above."));
    }
    Optional<CellParser> numbers = labels.numbers(source, options.predict());
    int limit =
        Math.min(SeriesPreparation.MAX_STEPS, SeriesPreparation.MAX_VALUES / channels.size());
    int run = runs.usual();
    boolean labelsChange = RARE * changing > tracks && (changing > 1 || tracks < FEW_TRACKS);
    boolean log = options.series().window() != null || source.form() == Form.LOG || labelsChange;
    if (!log && numbers.isEmpty() && source.sensors() != null && tracks == stepsOfLabel.size()) {
      throw DatasetErrors.invalidOption("window", ReasonCode.ONE_RECORDING_PER_CLASS, file);
    }
    Windows windows = log ? windows(file, numbers.isPresent(), run, limit) : null;
    return new Plan(
        new SeriesSource(
            log ? Form.LOG : source.form(),
            source.labelColumn(),
            source.idColumn(),
            source.timeColumn(),
            windows,
            source.sensors() == null ? null : sensors.common()),
        channels,
        Math.max(
            SeriesPreparation.MIN_STEPS,
            windows == null ? lengths.common(limit) : windows.length()),
        numbers,
        tracks,
        steps,
        stepsOfLabel,
        run);
  }

  private Windows windows(String file, boolean number, int run, int limit) {
    Integer asked = options.series().window();
    if (!number && run < SeriesOptions.MIN_LENGTH) {
      throw DatasetErrors.invalidOption(
          "as",
          "%s has no recordings of at least %d steps, neither in a row nor in rows with one id or label."
              .formatted(file, SeriesOptions.MIN_LENGTH));
    }
    int shortest = Math.min(MIN_WINDOW, run);
    int fitting = Math.min(MAX_WINDOW, Math.max(shortest, run / WINDOWS_OF_RUN));
    int length = asked != null ? asked : number && run < MIN_WINDOW ? NUMBER_WINDOW : fitting;
    if (length > limit || (!number && length > run)) {
      throw DatasetErrors.invalidOption(
          "window",
          length > limit
              ? "With these channels, a window has at most %d rows.".formatted(limit)
              : "A label usually lasts for %d rows, so a window of %d is too long."
                  .formatted(run, length));
    }
    return new Windows(length, Objects.requireNonNullElse(options.series().stride(), length / 2));
  }
}
