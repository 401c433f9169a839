package io.trainyard.desktop.shared.change;

import io.trainyard.desktop.label.LabelPresenters;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An item that the user checks. Use it on the JavaFX thread.
 *
 * @param label what the dataset has; null for a new item
 * @param answer what the model says; null if it says nothing
 */
record Review(
    DatasetChanges changes, Subject subject, @Nullable String label, @Nullable String answer) {

  Optional<Decision> decision() {
    return changes.draft().get().on(subject);
  }

  /** The model's answer as a label. Its guess of a number is no better than a known number. */
  Optional<String> proposal() {
    return Optional.ofNullable(answer)
        .flatMap(LabelPresenters.of(changes.kind())::asLabel)
        .flatMap(this::renamed)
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

  /** The label that the dataset has, with the new names of the classes. */
  String shownLabel() {
    return renamed(label).orElse("");
  }

  Decision given(String right) {
    return renamed(label).equals(Optional.of(right))
        ? Decision.of(subject, Decision.Action.CONFIRM)
        : Decision.label(subject, right);
  }
}
