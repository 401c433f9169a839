package io.trainyard.desktop.page.change;

import io.trainyard.contract.score.AssessedItem;
import java.util.List;
import java.util.Optional;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.jspecify.annotations.Nullable;

/**
 * An item that the user checks, and the ways to decide about it. Use it on the JavaFX thread.
 *
 * @param label what the dataset has; null for a new item
 * @param answer what the model says; null if it says nothing
 */
public record Review(
    DatasetChanges changes, Subject subject, @Nullable String label, @Nullable String answer) {

  public static Review of(DatasetChanges changes, AssessedItem item) {
    return new Review(changes, Subject.at(item.place()), item.actual(), item.predicted());
  }

  Optional<Decision> decision() {
    return changes.draft().get().on(subject);
  }

  /** The model's answer as a label. Its guess of a number is no better than a known number. */
  Optional<String> proposal() {
    return renamed(answer)
        .filter(proposed -> !renamed(label).equals(Optional.of(proposed)))
        .filter(any -> label == null || !changes.labels().numbers());
  }

  /** The label from which a change starts. */
  String current() {
    return decision()
        .map(Decision::label)
        .or(() -> renamed(label))
        .or(() -> renamed(answer))
        .orElse("");
  }

  private Optional<String> renamed(@Nullable String stored) {
    return Optional.ofNullable(stored)
        .map(text -> changes.labels().map(text, changes.draft().get()::nameOf));
  }

  void give(String right) {
    if (renamed(label).equals(Optional.of(right))) {
      decide(Decision.Action.CONFIRM);
    } else {
      changes.decide(Decision.label(subject, right));
    }
  }

  void decide(Decision.Action action) {
    changes.decide(Decision.of(subject, action));
  }

  void takeBack() {
    changes.change(draft -> draft.without(List.of(subject.key())));
  }

  /** Does what a key stands for, and returns whether the item is done with that. */
  boolean pressed(KeyEvent key) {
    if (changes.versions().get().isEmpty() || key.isShortcutDown() || key.isAltDown()) {
      return false;
    }
    KeyCode code = key.getCode();
    // The name of a key of the number pad ends with its digit, too.
    String digit = code.isDigitKey() ? code.getName().substring(code.getName().length() - 1) : "";
    String name = changes.labels().byDigit(changes.draft().get()).get(digit);
    if (code == KeyCode.ENTER) {
      proposal().filter(any -> decision().isEmpty()).ifPresent(this::give);
    } else if (code == KeyCode.K && subject.stored()) {
      decide(Decision.Action.CONFIRM);
    } else if (code == KeyCode.DELETE || code == KeyCode.BACK_SPACE) {
      decide(Decision.Action.LEAVE_OUT);
    } else if (name != null) {
      give(changes.labels().picked(current(), name));
      // An item may need several tags.
      return !changes.labels().tags();
    } else {
      return false;
    }
    return true;
  }
}
