package io.trainyard.desktop.shared.model;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.model.Prediction;
import java.util.List;
import java.util.Objects;

/** The state of a prediction for the current question. */
sealed interface PredictionState {

  /** The columns whose cells the model could not read. It alone knows all ways to write them. */
  default List<String> unreadableColumns() {
    List<String> notes = this instanceof Predicted answer ? answer.prediction().notes() : null;
    return Objects.requireNonNullElse(notes, List.<String>of()).stream()
        .flatMap(sentence -> ImportNote.find(sentence).stream())
        .filter(found -> found.note() == ImportNote.CELL_UNREADABLE)
        .map(found -> String.valueOf(found.values().get(0)))
        .toList();
  }

  record NoQuestion() implements PredictionState {}

  /** The first prediction is running. */
  record Predicting() implements PredictionState {}

  record Predicted(Prediction prediction) implements PredictionState {}

  record Failed(Exception failure) implements PredictionState {}
}
