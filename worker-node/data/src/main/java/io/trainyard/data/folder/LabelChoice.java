package io.trainyard.data.folder;

import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.SplitKind;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.data.staging.DatasetErrors;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Where the labels and groups of files are to come from.
 *
 * @param classLevel 1 for the outermost folders that can be classes, 2 for those in them
 * @param column of a table beside the files, which then counts instead of their folders; null to
 *     detect it
 * @param kind null for what the table suggests; folders are classes unless this says otherwise
 * @param group a column of that table, or {@link UploadOptions#NO_GROUP}; null to detect it
 */
public record LabelChoice(
    int classLevel,
    @Nullable String column,
    @Nullable LabelKind kind,
    @Nullable String group,
    @Nullable String tagSeparator) {
  public static final LabelChoice DETECTED = of(UploadOptions.NONE);

  /** Folders count like columns, so a label that is a digit is a level. */
  public static LabelChoice of(UploadOptions options) {
    // Ignoring it would give a score that the user takes for an honest one.
    if (options.split() == SplitKind.TIME) {
      throw DatasetErrors.invalidOption(
          "split",
          "Only a table can be split by time. Choose the test items yourself, and add them as the test set.");
    }
    String label = Objects.requireNonNullElse(options.label(), "1");
    boolean level = label.matches("[1-9]");
    String group =
        options.group() == null && options.split() != null
            ? UploadOptions.NO_GROUP
            : options.group();
    return new LabelChoice(
        level ? Integer.parseInt(label) : 1,
        level ? null : label,
        options.predict(),
        group,
        options.tagSeparator());
  }

  /** Returns whether a table counts even for files in folders. */
  boolean asksForTable() {
    return column != null || kind == LabelKind.NUMBER || kind == LabelKind.TAGS;
  }

  /** The few labels of a test archive must not be judged on their own. */
  LabelChoice forTest(
      LabelKind trained, @Nullable String trainedGroup, @Nullable String separator) {
    return new LabelChoice(classLevel, column, trained, trainedGroup, separator);
  }
}
