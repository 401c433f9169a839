package io.trainyard.desktop.page.models;

import io.trainyard.client.DatasetNames;
import io.trainyard.contract.model.ModelView;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.CoalescingRequest;
import io.trainyard.desktop.task.TaskRunner;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import org.jspecify.annotations.Nullable;

/**
 * All models, and which of them are selected: at least one, if there is any. Use it on the JavaFX
 * thread.
 */
final class ModelsViewModel {
  private final ModelApi api;
  private final TaskRunner tasks;
  private final BiConsumer<String, Exception> failureListener;
  private final ObservableList<ModelRow> rows = FXCollections.observableArrayList();
  private final TriedModels tried;
  private final ReadOnlyObjectWrapper<@Nullable String> listError = new ReadOnlyObjectWrapper<>();
  private final CoalescingRequest<List<ModelView>> modelsQuery;
  private List<ModelView> models = List.of();
  private List<RunView> runs = List.of();
  private DatasetNames datasets = DatasetNames.NONE;
  private boolean replacingRows;
  private final ReadOnlyBooleanWrapper loaded = new ReadOnlyBooleanWrapper(false);

  /**
   * Creates an empty model; {@link #refresh} loads the list.
   *
   * @param failureListener receives the title and the cause of each failed action
   */
  ModelsViewModel(ModelApi api, TaskRunner tasks, BiConsumer<String, Exception> failureListener) {
    this.api = api;
    this.tasks = tasks;
    this.tried = new TriedModels(api, tasks);
    this.failureListener = failureListener;
    this.modelsQuery =
        new CoalescingRequest<>(
            tasks,
            BackgroundTask.unlisted("", progress -> api.list())
                .onSuccess(this::modelsLoaded)
                .onFailure(failure -> listError.set(String.valueOf(failure.getMessage()))));
  }

  ObservableList<ModelRow> rows() {
    return rows;
  }

  TriedModels tried() {
    return tried;
  }

  /** Why the last reload of the list failed; null if it succeeded. */
  ReadOnlyObjectProperty<@Nullable String> listError() {
    return listError.getReadOnlyProperty();
  }

  /** Whether the list has been loaded at least once. */
  ReadOnlyBooleanProperty loaded() {
    return loaded.getReadOnlyProperty();
  }

  /** Updates the runs, whose checkpoints can predict. */
  void clusterChanged(ClusterSnapshot snapshot) {
    runs = snapshot.runs();
    datasets = snapshot.datasets();
    if (rows.stream().anyMatch(this::awaitsItsModel)) {
      // Until the list has the model, its row would vanish and lose the selection.
      refresh();
    } else {
      updateRows();
    }
  }

  private boolean awaitsItsModel(ModelRow row) {
    return row.learning()
        && runs.stream()
            .anyMatch(run -> run.runId().equals(row.runId()) && run.state() == RunState.SUCCEEDED);
  }

  /** Reloads the models, unless a reload is already running. */
  void refresh() {
    modelsQuery.request();
  }

  private void modelsLoaded(List<ModelView> list) {
    loaded.set(true);
    listError.set(null);
    models = list;
    updateRows();
  }

  private void updateRows() {
    List<ModelRow> now = ModelRow.of(models, runs, datasets);
    if (!now.equals(rows)) {
      replacingRows = true;
      rows.setAll(now);
      replacingRows = false;
    }
    if (loaded.get()) {
      List<ModelRow> kept = tried.runIds().stream().flatMap(id -> row(id).stream()).toList();
      tried.show(kept.isEmpty() ? rows.stream().limit(1).toList() : kept);
    }
  }

  /**
   * Selects these models; the last one decides about the inputs. A table reports selections of its
   * own while its rows are replaced, which are ignored.
   */
  void select(List<String> runIds) {
    if (!replacingRows && !runIds.isEmpty()) {
      tried.show(runIds.stream().flatMap(id -> row(id).stream()).toList());
    }
  }

  /** Adds a model to the selected ones, or removes it unless it is the only one. */
  void toggle(String runId) {
    List<String> runIds = new ArrayList<>(tried.runIds());
    if (!runIds.remove(runId)) {
      runIds.add(runId);
    }
    select(runIds);
  }

  /** The model that actions apply to; empty while several are compared. */
  Optional<ModelRow> onlySelected() {
    List<String> runIds = tried.runIds();
    return runIds.size() == 1 ? row(runIds.get(0)) : Optional.empty();
  }

  private Optional<ModelRow> row(String runId) {
    return rows.stream().filter(row -> row.runId().equals(runId)).findFirst();
  }

  void label(ModelRow row, String label, String title) {
    runAndReload(title, () -> api.label(row.runId(), label));
  }

  void unlabel(ModelRow row, String label, String title) {
    runAndReload(title, () -> api.unlabel(row.runId(), label));
  }

  void remove(ModelRow row, String title) {
    runAndReload(title, () -> api.remove(row.runId()));
  }

  private void runAndReload(String title, Runnable call) {
    tasks.start(
        BackgroundTask.unlisted(
                title,
                progress -> {
                  call.run();
                  return title;
                })
            .onSuccess(
                done -> {
                  modelsQuery.invalidate();
                  modelsQuery.request();
                })
            .onFailure(failure -> failureListener.accept(title, failure)));
  }
}
