package io.trainyard.data.recording;

import io.trainyard.contract.dataset.SeriesPreparation;
import io.trainyard.contract.dataset.SplitKind;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.archive.SplitAndClass;
import io.trainyard.data.item.Split;
import io.trainyard.data.table.cell.WordIndex;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What is known about a file of recordings before it is read.
 *
 * @param folder for what is unpacked
 * @param model null unless the recordings are to be predicted
 * @param classes those of the training data, if these are other recordings
 * @param sensors those to join; empty for all, or if the training data had none
 * @param place what its folder tells
 * @param oneOfMany whether the file is one of many in an archive
 */
public record RecordingContext(
    UploadOptions options,
    Path folder,
    @Nullable SeriesPreparation model,
    List<String> classes,
    List<String> sensors,
    SplitAndClass place,
    boolean oneOfMany) {
  private static final Pattern PERSON =
      Pattern.compile(
          "(?i)(?<![a-z])(subject|subj|patient|participant|person|user|proband)[-_ ]?0*(\\d+)");

  static RecordingContext of(
      UploadOptions options, Path folder, @Nullable SeriesPreparation model, List<String> classes) {
    SplitAndClass nothing = SplitAndClass.of(Split.TRAINING, Optional.empty());
    List<String> sensors = model == null ? List.of() : model.source().joinedSensors();
    return new RecordingContext(options, folder, model, classes, sensors, nothing, false);
  }

  public RecordingContext joining(List<String> chosen) {
    return new RecordingContext(options, folder, model, classes, chosen, place, oneOfMany);
  }

  /**
   * Returns the context for a sensor with these columns. Unwanted columns are left out later.
   *
   * @param clock the column of times of the other sensors, which it shares if it can
   */
  public RecordingContext forSensor(List<String> columns, @Nullable String clock) {
    Map<String, String> fields = options.fields();
    fields.remove("columnUses");
    if (!findsLabelIn(columns)) {
      fields.remove("label");
    }
    if (clock != null && columns.contains(clock)) {
      fields.putIfAbsent("timeColumn", clock);
    }
    return new RecordingContext(
        UploadOptions.of(fields), folder, model, classes, sensors, place, oneOfMany);
  }

  /** Returns whether the option label gives the name or the number of one of these columns. */
  public boolean findsLabelIn(List<String> columns) {
    String label = options.label();
    return label != null
        && (label.matches("\\d+") || WordIndex.of(columns).find(label.strip()) >= 0);
  }

  /** Returns whether joining tables is undecided. Other recordings follow the training data. */
  boolean mayJoin() {
    return model == null
        && place.split() != Split.TEST
        && !Boolean.FALSE.equals(options.series().joinFiles());
  }

  RecordingContext tested() {
    return in(SplitAndClass.of(Split.TEST, Optional.empty()), false);
  }

  public RecordingContext in(SplitAndClass inner, boolean many) {
    Split split = place.split() == Split.TEST ? place.split() : inner.split();
    return new RecordingContext(
        options, folder, model, classes, sensors, SplitAndClass.of(split, inner.className()), many);
  }

  boolean needsLabels() {
    return model == null && place.className().isEmpty();
  }

  boolean findsGroups() {
    return options.group() == null && options.split() != SplitKind.RANDOM;
  }

  /** The person in a path such as walk/subject07_2.csv; empty if there is none. */
  String personOf(String file) {
    Matcher person = PERSON.matcher(file);
    return oneOfMany && findsGroups() && person.find()
        ? person.group(1).toLowerCase(Locale.ROOT) + " " + person.group(2)
        : "";
  }
}
