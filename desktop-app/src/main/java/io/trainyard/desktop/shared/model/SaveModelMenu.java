package io.trainyard.desktop.shared.model;

import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.FileChoosers;
import io.trainyard.desktop.task.TaskProgressReporter;
import io.trainyard.desktop.text.Translations;
import java.io.File;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Function;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.stage.FileChooser;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.material2.Material2MZ;

/** Saves a finished model; each item says what its file is for. */
final class SaveModelMenu extends MenuButton {
  private final PageContext context;
  private final Translations texts;
  private final ModelApi api;
  private final Function<FileChooser, @Nullable File> saveDialog;
  private @Nullable ModelRow shown;

  /** The dialog asks for the file to write, and gives null if the user cancels. */
  SaveModelMenu(
      PageContext context, ModelApi api, Function<FileChooser, @Nullable File> saveDialog) {
    super(context.texts().get("models.save"), new FontIcon(Material2MZ.SAVE_ALT));
    this.context = context;
    this.texts = context.texts();
    this.api = api;
    this.saveDialog = saveDialog;
    setId("save-model");
    setMinWidth(USE_PREF_SIZE);
    for (ModelFormat format : ModelFormat.values()) {
      MenuItem item =
          Buttons.menuItem(
              texts.of("models.save.", format), () -> save(Objects.requireNonNull(shown), format));
      item.setUserData(format);
      getItems().add(item);
    }
  }

  /** Offers the model of a run that has succeeded. */
  void show(RunView run) {
    ModelRow finished = ModelRow.of(run).orElseThrow();
    shown = finished;
    getItems().stream()
        .filter(item -> item.getUserData() == ModelFormat.ONNX)
        .forEach(item -> item.setVisible(!finished.isForecast()));
  }

  private void save(ModelRow row, ModelFormat format) {
    String title = texts.get("models.saveThis", row.name());
    FileChooser chooser = FileChoosers.file(title);
    chooser.setInitialFileName(format.fileName(row.name()));
    File file = saveDialog.apply(chooser);
    if (file != null) {
      context.run(
          title,
          progress -> download(row, format, file.toPath(), progress),
          done -> saved(row, format, done));
    }
  }

  private Path download(
      ModelRow row, ModelFormat format, Path file, TaskProgressReporter progress) {
    api.download(
        Objects.requireNonNull(row.modelId()),
        format,
        file,
        (bytes, total) ->
            progress.report(total > 0 ? (double) bytes / total : TaskProgressReporter.UNKNOWN, ""));
    return file;
  }

  private void saved(ModelRow row, ModelFormat format, Path file) {
    String title = texts.get("models.saved");
    if (row.isForecast()) {
      String text = file + "\n" + ForecastNotices.containsHistory(texts);
      context.warn(title, text);
    } else {
      context.succeeded(title, texts.get(format.savedKey(), file));
    }
  }
}
