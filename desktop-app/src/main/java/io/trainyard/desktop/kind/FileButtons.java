package io.trainyard.desktop.kind;

import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.FileChoosers;
import io.trainyard.desktop.text.Translations;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.scene.control.Button;
import javafx.stage.FileChooser;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/**
 * Creates the buttons that open file dialogs. Use it on the JavaFX thread.
 *
 * @param open receives what the user has chosen
 */
public record FileButtons(Translations texts, Consumer<List<Path>> open) {
  public Button pictures() {
    return button("models.open", this::choosePictures);
  }

  public Button file() {
    return button(
        "models.openFile",
        owner -> FileChoosers.openSeveral(FileChoosers.file(texts.get("models.openFile")), owner));
  }

  public Button folder() {
    return button("models.openFolder", this::chooseFolder);
  }

  private @Nullable List<File> choosePictures(Window owner) {
    FileChooser chooser = FileChoosers.file(texts.get("models.open"));
    // Cameras write the endings in capitals, and the dialog of Linux tells them apart.
    List<String> endings =
        Stream.of(
                "png", "jpg", "jpeg", "heic", "heif", "hif", "avif", "gif", "bmp", "webp", "tif",
                "tiff")
            .flatMap(ending -> Stream.of("*." + ending, "*." + ending.toUpperCase(Locale.ROOT)))
            .toList();
    chooser
        .getExtensionFilters()
        .add(new FileChooser.ExtensionFilter(texts.get("models.pictures"), endings));
    return FileChoosers.openSeveral(chooser, owner);
  }

  private @Nullable List<File> chooseFolder(Window owner) {
    File folder = FileChoosers.folder(texts.get("models.openFolder"), owner);
    return folder == null ? null : List.of(folder);
  }

  private Button button(String key, Function<Window, @Nullable List<File>> dialog) {
    Button button = Buttons.of(texts.get(key), () -> {});
    button.setOnAction(event -> {
      List<File> chosen = dialog.apply(button.getScene().getWindow());
      if (chosen != null) {
        open.accept(chosen.stream().map(File::toPath).toList());
      }
    });
    return button;
  }
}
