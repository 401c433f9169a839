package io.trainyard.desktop.page.models;

import io.trainyard.contract.model.ClassProbability;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.contract.model.PredictedNumber;
import io.trainyard.contract.model.Remarks;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An image file and the answer of a model.
 *
 * @param classes the most probable classes first; empty if the file could not be classified
 * @param error why it could not be classified; null if it was
 * @param number the answer of a model that predicts a number
 * @param unfamiliar whether the picture is unlike the training data; null if the model cannot tell
 */
record ClassifiedPicture(
    Path file,
    List<ClassProbability> classes,
    @Nullable String error,
    @Nullable PredictedNumber number,
    @Nullable Boolean unfamiliar) {
  /** The unfamiliar and the least certain first, and those that could not be classified last. */
  static final Comparator<ClassifiedPicture> LEAST_CERTAIN_FIRST =
      Comparator.comparingDouble(ClassifiedPicture::certainty)
          .thenComparing(ClassifiedPicture::file);

  ClassifiedPicture {
    classes = List.copyOf(classes);
  }

  static ClassifiedPicture of(Path file, ItemPrediction prediction) {
    return new ClassifiedPicture(
        file,
        prediction.classes(),
        prediction.error(),
        prediction.number(),
        prediction.unfamiliar());
  }

  private double certainty() {
    if (error != null) {
      return Double.MAX_VALUE;
    }
    return (classes.isEmpty() ? 1 : classes.get(0).probability()) - (isUnfamiliar() ? 2 : 0);
  }

  boolean isUnfamiliar() {
    return Boolean.TRUE.equals(unfamiliar);
  }

  /** The most probable class; empty text without one. */
  String label() {
    return classes.isEmpty() ? "" : classes.get(0).label();
  }

  /** Its line in a CSV file with so many columns; without an answer, only the file is named. */
  List<String> cells(int columns) {
    List<String> cells = new ArrayList<>(List.of(file.toString()));
    if (error != null) {
      cells.addAll(Collections.nCopies(columns - 1, ""));
    } else {
      cells.addAll(number == null ? List.of(label(), classes.get(0).shortText()) : number.cells());
      cells.add(Remarks.cell(unfamiliar));
    }
    return cells;
  }
}
