package io.trainyard.contract.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.trainyard.contract.detection.PredictedObjects;
import io.trainyard.contract.run.ModelType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A model's prediction for one item.
 *
 * @param runId the run that trained the model or is still training it
 * @param runName name of that run, if it has one
 * @param stage whether the model is finished
 * @param blobId the file that made the prediction: the model or a checkpoint
 * @param epoch epoch at which the file was saved, from 1
 * @param iteration iteration at which the file was saved, from 1
 * @param classes all classes, the most probable first, unless a {@link Threshold} chooses the other
 * @param picture how the picture was converted; null if the request contained numbers
 * @param milliseconds time the master took, including reading the model
 * @param loaded whether the model was already in the master's memory
 * @param notes what a person should know about the item, one sentence each, such as cells that were
 *     missing; null if there is nothing
 * @param number set if the label is a number; {@code classes} is then empty
 * @param unfamiliar whether the item is unlike the training data; null if the model cannot tell
 * @param unfamiliarCells the first few cells that make a row unfamiliar; null if there are none
 * @param tags set if the label is tags; {@code classes} then has all tags, the given ones first
 * @param objects set if the label is boxes; {@code classes} is then empty
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Prediction(
    String runId,
    @Nullable String runName,
    ModelType model,
    Stage stage,
    String blobId,
    int epoch,
    long iteration,
    List<ClassProbability> classes,
    @Nullable PictureUse picture,
    double milliseconds,
    boolean loaded,
    @Nullable List<String> notes,
    @Nullable PredictedNumber number,
    @Nullable Boolean unfamiliar,
    @Nullable List<UnfamiliarCell> unfamiliarCells,
    @Nullable PredictedTags tags,
    @Nullable PredictedObjects objects) {
  public Prediction {
    classes = List.copyOf(classes);
    notes = Remarks.unlessEmpty(notes);
    unfamiliarCells = Remarks.unlessEmpty(unfamiliarCells);
  }

  /** The same prediction with these notes. */
  public Prediction withNotes(List<String> about) {
    return with(classes, about);
  }

  /** The same prediction with at most so many classes; all tags stay. */
  public Prediction withTop(int top) {
    return tags != null ? this : with(classes.subList(0, Math.min(top, classes.size())), notes);
  }

  /** The answer without the model that gave it, as an item without a name. */
  public ItemPrediction asItem() {
    return new ItemPrediction(
        "", classes, picture, null, number, unfamiliar, unfamiliarCells, notes, tags, objects);
  }

  /** Why the item is unfamiliar, then the notes. */
  public List<String> remarks() {
    return Remarks.sentences(unfamiliar, unfamiliarCells, notes);
  }

  private Prediction with(List<ClassProbability> classes, @Nullable List<String> about) {
    return new Prediction(
        runId,
        runName,
        model,
        stage,
        blobId,
        epoch,
        iteration,
        classes,
        picture,
        milliseconds,
        loaded,
        about,
        number,
        unfamiliar,
        unfamiliarCells,
        tags,
        objects);
  }

  public enum Stage {
    /** The final model of a run that has succeeded. */
    FINAL,
    /** The newest checkpoint of a run without a final model. */
    CHECKPOINT
  }
}
