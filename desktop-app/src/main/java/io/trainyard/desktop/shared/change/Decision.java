package io.trainyard.desktop.shared.change;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * What the user has decided about an item.
 *
 * @param label null if the action needs none, and for a table that has its own labels
 * @param items how many items a file has
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Decision(Subject subject, Action action, @Nullable String label, int items) {

  /** The names are stored in desktop.json. */
  public enum Action {
    LABEL,
    CONFIRM,
    LEAVE_OUT,
    /** A new item that a version has taken. It is not offered again. */
    SAVED
  }

  public static Decision label(Subject subject, @Nullable String label) {
    return new Decision(subject, Action.LABEL, label, 1);
  }

  static Decision of(Subject subject, Action action) {
    return new Decision(subject, action, null, 1);
  }

  boolean adds() {
    return !subject.stored() && action == Action.LABEL;
  }

  Decision with(Action other) {
    return new Decision(subject, other, label, items);
  }

  Decision relabelled(UnaryOperator<String> change) {
    return label == null ? this : new Decision(subject, action, change.apply(label), items);
  }
}
