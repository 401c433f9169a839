package io.trainyard.contract.dataset;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * A change to one item, which is named by its place or by where it came from.
 *
 * @param split {@code training}, {@code validation} or {@code test}
 * @param index the position in the split, from 0
 * @param file the path in the folder that was added, or its end if only one file has that
 * @param line the line of a table, as an item's origin shows it
 * @param action {@value #LABEL}, which is the default, {@value #CONFIRM} or {@value #LEAVE_OUT}
 * @param label the right label, for {@value #LABEL}
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Correction(
    @Nullable String split,
    @Nullable Long index,
    @Nullable String file,
    @Nullable Long line,
    String action,
    @Nullable String label) {
  public static final String LABEL = "label";
  public static final String CONFIRM = "confirm";
  public static final String LEAVE_OUT = "leaveOut";

  public Correction(
      @Nullable String split,
      @Nullable Long index,
      @Nullable String file,
      @Nullable Long line,
      @Nullable String action,
      @Nullable String label) {
    this.split = split;
    this.index = index;
    this.file = file;
    this.line = line;
    this.action = action == null ? LABEL : action;
    this.label = label;
  }
}
