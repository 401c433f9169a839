package io.trainyard.contract.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.detection.PredictedObjects;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The prediction for one of several items.
 *
 * @param item the file name of a picture, or the number of a row, counted from 1
 * @param classes the answer, then the other classes by probability; empty if the item could not be
 *     classified
 * @param picture how a picture was converted; null for rows and numbers
 * @param error why the item could not be classified, as a sentence; null if it was
 * @param number set if the label is a number; {@code classes} is then empty
 * @param unfamiliar whether the item is unlike the training data; null if the model cannot tell
 * @param unfamiliarCells the first few cells that make a row unfamiliar; null if there are none
 * @param notes about cells of this row that were unreadable or filled, one sentence each; null if
 *     there are none
 * @param tags set if the label is tags; {@code classes} then has all tags, the given ones first
 * @param objects set if the label is boxes; {@code classes} is then empty
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ItemPrediction(
    String item,
    List<ClassProbability> classes,
    @Nullable PictureUse picture,
    @Nullable String error,
    @Nullable PredictedNumber number,
    @Nullable Boolean unfamiliar,
    @Nullable List<UnfamiliarCell> unfamiliarCells,
    @Nullable List<String> notes,
    @Nullable PredictedTags tags,
    @Nullable PredictedObjects objects) {
  public ItemPrediction {
    classes = List.copyOf(classes);
    unfamiliarCells = Remarks.unlessEmpty(unfamiliarCells);
    notes = Remarks.unlessEmpty(notes);
  }

  /** The prediction of a class. */
  public static ItemPrediction ofClass(
      String item,
      List<ClassProbability> classes,
      @Nullable PictureUse picture,
      @Nullable String error) {
    return new ItemPrediction(item, classes, picture, error, null, null, null, null, null, null);
  }

  /** The prediction of a number, without remarks. */
  public static ItemPrediction ofNumber(String item, PredictedNumber number) {
    return new ItemPrediction(item, List.of(), null, null, number, null, null, null, null, null);
  }

  /** Why the item is unfamiliar, then the notes. */
  public List<String> remarks() {
    return Remarks.sentences(unfamiliar, unfamiliarCells, notes);
  }
}
