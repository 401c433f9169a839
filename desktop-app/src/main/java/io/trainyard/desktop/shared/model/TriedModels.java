package io.trainyard.desktop.shared.model;

import io.trainyard.contract.model.HeardClip;
import io.trainyard.contract.model.ItemRequest;
import io.trainyard.desktop.kind.Questions;
import io.trainyard.desktop.task.TaskRunner;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import javafx.scene.image.Image;
import org.jspecify.annotations.Nullable;

/**
 * The models that are tried side by side, with their predictions for the current question. All of
 * them take the same inputs. Use it on the JavaFX thread.
 */
final class TriedModels implements Questions {
  static final int MAX_MODELS = 4;

  private final ModelApi api;
  private final TaskRunner tasks;
  private final ObservableList<PredictionViewModel> models = FXCollections.observableArrayList();
  private final ReadOnlyObjectWrapper<Optional<ModelDetails>> inputs =
      new ReadOnlyObjectWrapper<>(Optional.empty());
  private @Nullable ModelQuestion question;
  private @Nullable ModelDetails questionFits;

  TriedModels(ModelApi api, TaskRunner tasks) {
    this.api = api;
    this.tasks = tasks;
  }

  /** Returns the models in the order in which they were selected. */
  ObservableList<PredictionViewModel> models() {
    return models;
  }

  /** What the models take; empty as long as none of them has said so. */
  ReadOnlyObjectProperty<Optional<ModelDetails>> inputs() {
    return inputs.getReadOnlyProperty();
  }

  /** Tries the last {@value #MAX_MODELS} models. Those tried already keep their answers. */
  void show(List<ModelRow> rows) {
    List<PredictionViewModel> next =
        rows.stream().skip(Math.max(0, rows.size() - MAX_MODELS)).map(this::updated).toList();
    if (!next.equals(models)) {
      List<PredictionViewModel> added =
          next.stream().filter(model -> !models.contains(model)).toList();
      models.setAll(next);
      added.forEach(model -> model.loadDetails(this::detailsChanged));
      detailsChanged();
    }
  }

  private PredictionViewModel updated(ModelRow row) {
    for (PredictionViewModel model : models) {
      if (model.runId().equals(row.runId())) {
        model.update(row);
        return model;
      }
    }
    return new PredictionViewModel(row, api, tasks);
  }

  private void detailsChanged() {
    Optional<ModelDetails> wanted = leading().flatMap(model -> model.details().get());
    wanted.ifPresent(this::keepWhatFits);
    inputs.set(wanted);
    ModelQuestion current = question;
    if (current != null && wanted.isPresent()) {
      models.stream()
          .filter(model -> model.state().get() instanceof PredictionState.NoQuestion)
          .filter(model -> model.details().get().isPresent())
          .forEach(model -> model.ask(current));
    }
  }

  private void keepWhatFits(ModelDetails wanted) {
    models.removeIf(
        other -> other.details().get().filter(own -> !own.takesSameInputs(wanted)).isPresent());
    if (questionFits != null && !questionFits.takesSameInputs(wanted)) {
      ask(null);
    }
    questionFits = wanted;
  }

  /** The model that decides about the inputs: the one selected last that has said what it takes. */
  Optional<PredictionViewModel> leading() {
    return models.stream()
        .filter(model -> model.details().get().isPresent())
        .reduce((earlier, later) -> later);
  }

  @Override
  public void askFile(Supplier<byte[]> file) {
    ask(new ModelQuestion.FileItem(file, false, null));
  }

  @Override
  public void askObjects(Supplier<byte[]> file, @Nullable Image shown) {
    ask(new ModelQuestion.FileItem(file, true, shown));
  }

  @Override
  public void askItem(ItemRequest item) {
    ask(new ModelQuestion.Item(item));
  }

  @Override
  public void askNothing() {
    ask(null);
  }

  @Override
  public Function<byte[], HeardClip> clipDecoder() {
    String run = leading().orElseThrow().runId();
    return file -> api.clip(run, file);
  }

  /** Asks all models; null removes the question. */
  void ask(@Nullable ModelQuestion newest) {
    question = newest;
    for (PredictionViewModel model : models) {
      if (newest == null) {
        model.clear();
      } else if (model.details().get().isPresent()) {
        model.ask(newest);
      }
    }
  }
}
