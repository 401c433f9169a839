package io.trainyard.desktop.shared.model;

import io.trainyard.contract.detection.ObjectBox;
import io.trainyard.contract.detection.PredictedObjects;
import io.trainyard.contract.internal.label.ClassColumns;
import io.trainyard.contract.model.ClassProbability;
import io.trainyard.contract.model.ItemPrediction;
import io.trainyard.contract.model.PictureUse;
import io.trainyard.contract.model.PredictedNumber;
import io.trainyard.contract.model.PredictedTags;
import io.trainyard.contract.model.Remarks;
import io.trainyard.desktop.text.Translations;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A picture, a sound or a text, and the answer of a model.
 *
 * @param classes the most probable classes first; empty if the file could not be classified
 * @param error why it could not be classified; null if it was
 * @param number the answer of a model that predicts a number
 * @param unfamiliar whether the item is unlike the training data; null if the model cannot tell
 * @param tags the answer of a model that predicts tags
 * @param objects the answer of a detector, in the pixels of {@code picture}
 */
record ClassifiedFile(
    Path file,
    List<ClassProbability> classes,
    @Nullable String error,
    @Nullable PredictedNumber number,
    @Nullable Boolean unfamiliar,
    @Nullable PredictedTags tags,
    @Nullable PredictedObjects objects,
    @Nullable PictureUse picture) {
  /** This exceeds any probability, so that unfamiliar items come before the familiar ones. */
  private static final int UNFAMILIAR_PENALTY = 2;

  /** The unfamiliar and the least certain first, and those that could not be classified last. */
  static final Comparator<ClassifiedFile> LEAST_CERTAIN_FIRST =
      Comparator.comparingDouble(ClassifiedFile::certainty).thenComparing(ClassifiedFile::file);

  ClassifiedFile {
    classes = List.copyOf(classes);
  }

  static ClassifiedFile of(Path file, ItemPrediction prediction) {
    return new ClassifiedFile(
        file,
        prediction.classes(),
        prediction.error(),
        prediction.number(),
        prediction.unfamiliar(),
        prediction.tags(),
        prediction.objects(),
        prediction.picture());
  }

  static ClassifiedFile unanswered(Path file, String error) {
    return of(file, new ItemPrediction(file.toString(), List.of(), null, error));
  }

  static String text(PredictedTags tags, Translations texts) {
    return tags.given().isEmpty()
        ? texts.get("result.item.noTags")
        : String.join(", ", tags.given());
  }

  private double certainty() {
    if (error != null) {
      return Double.MAX_VALUE;
    }
    double best = classes.isEmpty() ? 1 : classes.get(0).probability();
    return (tags == null ? best : tags.probability()) - (isUnfamiliar() ? UNFAMILIAR_PENALTY : 0);
  }

  boolean isUnfamiliar() {
    return Boolean.TRUE.equals(unfamiliar);
  }

  /** The most probable class if there is one, the given tags, or the classes of the objects. */
  List<String> labels() {
    if (objects != null) {
      return boxes().stream().map(ObjectBox::label).distinct().toList();
    }
    return tags != null
        ? tags.given()
        : classes.stream().limit(1).map(ClassProbability::label).toList();
  }

  /** Its line in a CSV file with so many columns; without an answer, only the file is named. */
  List<String> cells(int columns) {
    List<String> cells = new ArrayList<>(List.of(file.toString()));
    if (error != null) {
      cells.addAll(Collections.nCopies(columns - 1, ""));
    } else {
      cells.addAll(
          tags != null
              ? tags.cells(classes)
              : number == null
                  ? List.of(classes.get(0).label(), classes.get(0).shortText())
                  : number.cells());
      cells.add(Remarks.cell(unfamiliar));
      cells.addAll(classColumns().isEmpty() ? List.of() : ClassColumns.cells(classes));
    }
    return cells;
  }

  List<String> classColumns() {
    return tags == null ? ClassColumns.names(classes) : List.of();
  }

  List<ObjectBox> boxes() {
    return objects == null ? List.of() : objects.boxes();
  }
}
