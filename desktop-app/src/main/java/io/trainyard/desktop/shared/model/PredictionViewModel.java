package io.trainyard.desktop.shared.model;

import io.trainyard.contract.model.Prediction;
import io.trainyard.contract.score.AssessedItem;
import io.trainyard.desktop.shared.explain.SteppedRequest;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.TaskRunner;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javafx.beans.Observable;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.jspecify.annotations.Nullable;

/**
 * Asks one model and holds its latest prediction. Sends one request at a time; while it waits, it
 * keeps only the newest question.
 */
final class PredictionViewModel {
  private final ModelApi api;
  private final TaskRunner tasks;
  private final SteppedRequest<List<AssessedItem.Place>> similar;
  private final ReadOnlyObjectWrapper<ModelRow> row = new ReadOnlyObjectWrapper<>();
  private final ReadOnlyObjectWrapper<PredictionState> state =
      new ReadOnlyObjectWrapper<>(new PredictionState.NoQuestion());
  private final ReadOnlyObjectWrapper<Optional<ModelDetails>> details =
      new ReadOnlyObjectWrapper<>(Optional.empty());
  private final ReadOnlyObjectWrapper<Optional<DetailsFailure>> detailsFailure =
      new ReadOnlyObjectWrapper<>(Optional.empty());
  private final ReadOnlyBooleanWrapper pending = new ReadOnlyBooleanWrapper();
  private @Nullable ModelQuestion nextQuestion;
  private @Nullable ModelQuestion answered;
  private final ReadOnlyObjectWrapper<Optional<ModelQuestion>> question =
      new ReadOnlyObjectWrapper<>(Optional.empty());

  /** Why the details are missing, and how to load them again. */
  record DetailsFailure(Exception failure, Runnable retry) {}

  PredictionViewModel(ModelRow row, ModelApi api, TaskRunner tasks) {
    this.row.set(row);
    this.api = api;
    this.tasks = tasks;
    this.similar = new SteppedRequest<>(tasks, any -> 1);
  }

  ReadOnlyObjectProperty<ModelRow> row() {
    return row.getReadOnlyProperty();
  }

  ReadOnlyObjectProperty<PredictionState> state() {
    return state.getReadOnlyProperty();
  }

  /**
   * The training pictures that are most like the picture of the latest prediction. The master
   * encodes the picture again, so only the newest one is sent.
   */
  SteppedRequest<List<AssessedItem.Place>> similar() {
    return similar;
  }

  Optional<ModelQuestion> question() {
    return question.get();
  }

  /** Changes with the question. */
  Observable questionChanges() {
    return question.getReadOnlyProperty();
  }

  /** The latest prediction, unless it answers an earlier question. */
  Optional<Prediction> answer() {
    return state.get() instanceof PredictionState.Predicted latest
        ? question().filter(now -> now.equals(answered)).map(now -> latest.prediction())
        : Optional.empty();
  }

  /** Whether similar training pictures follow the answer to the question. */
  boolean findsSimilar() {
    return question().orElse(null) instanceof ModelQuestion.FileItem
        && details.get().map(known -> known.items().hasSimilarItems()).orElse(true)
        && row.get().encoder() != null
        && !row.get().inTraining();
  }

  /** Whether an answer is awaited; the state may still have the one before. */
  ReadOnlyBooleanProperty pending() {
    return pending.getReadOnlyProperty();
  }

  /** The inputs of the model and its accuracy for each class, once loaded. */
  ReadOnlyObjectProperty<Optional<ModelDetails>> details() {
    return details.getReadOnlyProperty();
  }

  /** Why the details could not be loaded; empty if they could, or while they are loaded. */
  ReadOnlyObjectProperty<Optional<DetailsFailure>> detailsFailure() {
    return detailsFailure.getReadOnlyProperty();
  }

  /** Loads the details, and then runs {@code onEnd}, also after a failure. */
  void loadDetails(Runnable onEnd) {
    detailsFailure.set(Optional.empty());
    String run = runId();
    tasks.start(
        BackgroundTask.unlisted(run, progress -> api.details(run))
            .onSuccess(loaded -> setDetails(loaded, onEnd))
            .onFailure(failure -> detailsFailed(failure, onEnd)));
  }

  private void setDetails(ModelDetails loaded, Runnable onEnd) {
    details.set(Optional.of(loaded));
    onEnd.run();
  }

  private void detailsFailed(Exception failure, Runnable onEnd) {
    detailsFailure.set(Optional.of(new DetailsFailure(failure, () -> loadDetails(onEnd))));
    onEnd.run();
  }

  String runId() {
    return row.get().runId();
  }

  /** Updates the model. Repeats the prediction if it has a newer checkpoint. */
  void update(ModelRow now) {
    ModelRow before = row.get();
    row.set(now);
    // A stored threshold changes the estimate, and the answers with it.
    boolean reassessed = !Objects.equals(now.estimate(), before.estimate());
    boolean further =
        reassessed
            || now.checkpointIteration() != before.checkpointIteration()
            || now.inTraining() != before.inTraining();
    if ((before.inTraining() || reassessed) && !now.inTraining() && details.get().isPresent()) {
      loadDetails(() -> {});
    }
    if (further) {
      askAgain();
    }
  }

  void askAgain() {
    question().ifPresent(this::ask);
  }

  void ask(ModelQuestion newest) {
    question.set(Optional.of(newest));
    similar.clear();
    if (pending.get()) {
      nextQuestion = newest;
      return;
    }
    pending.set(true);
    if (!(state.get() instanceof PredictionState.Predicted)) {
      state.set(new PredictionState.Predicting());
    }
    String run = runId();
    tasks.start(
        BackgroundTask.unlisted(run, progress -> newest.ask(api, run))
            .onSuccess(answer -> finish(newest, new PredictionState.Predicted(answer)))
            .onFailure(failure -> finish(newest, new PredictionState.Failed(failure))));
  }

  /** Removes the question and ignores the running request. */
  void clear() {
    question.set(Optional.empty());
    similar.clear();
    nextQuestion = null;
    state.set(new PredictionState.NoQuestion());
  }

  private void finish(ModelQuestion asked, PredictionState result) {
    pending.set(false);
    if (question().isEmpty()) {
      return;
    }
    answered = asked;
    state.set(result);
    ModelQuestion waiting = nextQuestion;
    nextQuestion = null;
    if (waiting != null) {
      ask(waiting);
    } else if (result instanceof PredictionState.Predicted
        && findsSimilar()
        && asked instanceof ModelQuestion.FileItem picture) {
      String run = runId();
      similar.ask(step -> api.similar(run, picture.file().get()));
    }
  }
}
