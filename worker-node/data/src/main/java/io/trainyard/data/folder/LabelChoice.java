package io.trainyard.data.folder;

import io.trainyard.contract.dataset.LabelKind;
import org.jspecify.annotations.Nullable;

/**
 * Where the labels of files are to come from.
 *
 * @param classLevel 1 for the outermost folders that can be classes, 2 for those in them
 * @param column of a table beside the files, which then counts instead of their folders; null to
 *     detect it
 * @param kind null for what the table suggests; folders are classes unless this says otherwise
 */
public record LabelChoice(int classLevel, @Nullable String column, @Nullable LabelKind kind) {
  public static final LabelChoice DETECTED = new LabelChoice(1, null, null);

  /** Folders count like columns, so a label that is a digit is a level. */
  public static LabelChoice of(@Nullable String label, @Nullable LabelKind kind) {
    return label != null && label.matches("[1-9]")
        ? new LabelChoice(Integer.parseInt(label), null, kind)
        : new LabelChoice(1, label, kind);
  }

  /** Whether a table counts even for files in folders. */
  boolean asksForTable() {
    return column != null || kind == LabelKind.NUMBER || kind == LabelKind.TAGS;
  }

  public LabelChoice with(LabelKind other) {
    return new LabelChoice(classLevel, column, other);
  }
}
