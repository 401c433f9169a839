package io.trainyard.desktop.shared.model;

import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.FileChoosers;
import io.trainyard.desktop.text.Translations;
import io.trainyard.system.file.FileNames;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javafx.scene.Node;
import javafx.stage.FileChooser;

/** Saves answers as a file where the user wants it. */
public record AnswerSaving(PageContext context) {
  /** Writes the file, on a background thread. */
  public interface Content {
    void writeTo(Path destination) throws IOException;
  }

  /** Asks where to save, beginning beside the file or folder that was predicted. */
  void save(Node owner, Path source, Content content) {
    Translations texts = context.texts();
    FileChooser chooser = FileChoosers.file(texts.get("models.file.save"));
    Path folder = source.toAbsolutePath().getParent();
    if (folder != null && Files.isDirectory(folder)) {
      chooser.setInitialDirectory(folder.toFile());
    }
    String name = String.valueOf(source.getFileName()).replaceFirst("\\.[^.]*$", "");
    chooser.setInitialFileName(texts.get("models.file.name", name));
    save(owner, chooser, content);
  }

  /**
   * Asks where to save boxes as COCO, beginning in the folder of their pictures, where tools look
   * for it.
   */
  void saveCoco(Node owner, Path folder, Content content) {
    FileChooser chooser = FileChoosers.file(context.texts().get("models.file.saveCoco"));
    chooser.setInitialDirectory(folder.toFile());
    chooser.setInitialFileName(context.texts().get("models.file.cocoName"));
    save(owner, chooser, content);
  }

  /** Asks where to save a forecast from a model's own history. */
  public void saveForecast(Node owner, String model, Content content) {
    Translations texts = context.texts();
    FileChooser chooser = FileChoosers.file(texts.get("result.forecast.save"));
    chooser.setInitialFileName(texts.get("models.forecast.name", FileNames.of(model)));
    save(owner, chooser, content);
  }

  private void save(Node owner, FileChooser chooser, Content content) {
    File destination = FileChoosers.save(chooser, owner.getScene().getWindow());
    if (destination != null) {
      context.perform(
          chooser.getTitle(),
          () -> content.writeTo(destination.toPath()),
          () ->
              context.succeeded(context.texts().get("models.file.saved"), destination.toString()));
    }
  }
}
