package io.trainyard.desktop.shared.model;

import io.trainyard.desktop.kind.picture.PicturePreview;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.TaskRunner;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.image.Image;

/** Small images of files, loaded in the background. Keeps those that were used last. */
public final class Thumbnails {
  private static final int MAX_KEPT = 400;

  /** This limit leaves threads for other tasks. */
  private static final int MAX_LOADING = 3;

  /** Twice the displayed size, for sharp pictures on high-resolution screens. */
  private static final double SIZE = 2 * ClassifiedFileCell.PICTURE_SIZE;

  private final TaskRunner tasks;
  private final Deque<Path> wanted = new ArrayDeque<>();
  private int loading;
  private final Map<Path, ObjectProperty<Image>> images =
      new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Path, ObjectProperty<Image>> eldest) {
          return size() > MAX_KEPT;
        }
      };

  public Thumbnails(TaskRunner tasks) {
    this.tasks = tasks;
  }

  /** The value stays null if the file cannot be shown. Use it on the JavaFX thread. */
  public ObservableValue<Image> of(Path file) {
    if (!images.containsKey(file)) {
      images.put(file, new SimpleObjectProperty<>());
      wanted.push(file);
      loadNext();
    }
    return Objects.requireNonNull(images.get(file));
  }

  /** Loads the newest request first, because the user has scrolled past the others. */
  private void loadNext() {
    wanted.retainAll(images.keySet());
    if (loading < MAX_LOADING && !wanted.isEmpty()) {
      Path file = wanted.pop();
      ObjectProperty<Image> image = Objects.requireNonNull(images.get(file));
      loading++;
      tasks
          .start(
              BackgroundTask.unlisted(file.toString(), progress -> PicturePreview.of(file, SIZE))
                  .onSuccess(loaded -> loaded.ifPresent(image::set))
                  .orLog("A thumbnail cannot be made"))
          .onEnd(() -> {
            loading--;
            loadNext();
          });
    }
  }
}
