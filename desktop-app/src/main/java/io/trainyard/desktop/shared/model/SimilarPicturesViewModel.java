package io.trainyard.desktop.shared.model;

import io.trainyard.contract.score.AssessedItem;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.TaskRunner;
import java.util.List;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.jspecify.annotations.Nullable;

/**
 * The training pictures that are most like a predicted one. The master encodes the picture again,
 * so it sends one request at a time, for the newest picture.
 */
final class SimilarPicturesViewModel {
  /** The pictures, or why there are none. */
  record Found(List<AssessedItem.Place> pictures, @Nullable Exception failure) {
    static final Found NOTHING = new Found(List.of(), null);
  }

  private final String runId;
  private final ModelApi api;
  private final TaskRunner tasks;
  private final ReadOnlyObjectWrapper<Found> found = new ReadOnlyObjectWrapper<>(Found.NOTHING);
  private ModelQuestion.@Nullable FileItem wanted;
  private boolean pending;

  SimilarPicturesViewModel(String runId, ModelApi api, TaskRunner tasks) {
    this.runId = runId;
    this.api = api;
    this.tasks = tasks;
  }

  ReadOnlyObjectProperty<Found> found() {
    return found.getReadOnlyProperty();
  }

  /** Removes the pictures and ignores the running request. */
  void clear() {
    wanted = null;
    found.set(Found.NOTHING);
  }

  void find(ModelQuestion.FileItem picture) {
    wanted = picture;
    if (pending) {
      return;
    }
    pending = true;
    tasks.start(
        BackgroundTask.unlisted(
                runId, progress -> new Found(api.similar(runId, picture.file().get()), null))
            .onSuccess(result -> finish(picture, result))
            .onFailure(failure -> finish(picture, new Found(List.of(), failure))));
  }

  private void finish(ModelQuestion.FileItem picture, Found result) {
    pending = false;
    if (picture.equals(wanted)) {
      found.set(result);
    } else if (wanted != null) {
      find(wanted);
    }
  }
}
