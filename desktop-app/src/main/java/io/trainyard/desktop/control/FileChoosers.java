package io.trainyard.desktop.control;

import java.io.File;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.stage.DirectoryChooser;
import javafx.stage.FileChooser;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/**
 * File and folder dialogs that start where the last one ended, at first in the user's home folder.
 */
public final class FileChoosers {
  private static final StringProperty FOLDER = new SimpleStringProperty("");

  private FileChoosers() {}

  /** Returns the folder of the last dialog, which the window stores between its starts. */
  public static StringProperty lastFolder() {
    return FOLDER;
  }

  public static FileChooser file(String title) {
    FileChooser chooser = new FileChooser();
    chooser.setTitle(withoutDots(title));
    chooser.setInitialDirectory(start());
    return chooser;
  }

  /** Returns null if the user cancels, as the other dialogs do. */
  public static @Nullable File save(FileChooser chooser, @Nullable Window owner) {
    return remembered(chooser.showSaveDialog(owner));
  }

  public static @Nullable File open(FileChooser chooser, @Nullable Window owner) {
    return remembered(chooser.showOpenDialog(owner));
  }

  public static @Nullable List<File> openSeveral(FileChooser chooser, Window owner) {
    List<File> files = chooser.showOpenMultipleDialog(owner);
    Stream.ofNullable(files).flatMap(List::stream).limit(1).forEach(FileChoosers::remembered);
    return files;
  }

  public static @Nullable File folder(String title, Window owner) {
    DirectoryChooser chooser = new DirectoryChooser();
    chooser.setTitle(withoutDots(title));
    chooser.setInitialDirectory(start());
    return remembered(chooser.showDialog(owner));
  }

  static @Nullable File remembered(@Nullable File chosen) {
    if (chosen != null) {
      FOLDER.set(Objects.requireNonNullElse(chosen.getParent(), ""));
    }
    return chosen;
  }

  /** The titles are often those of the button, whose dots announce this very dialog. */
  private static String withoutDots(String title) {
    return title.endsWith("…") ? title.substring(0, title.length() - 1) : title;
  }

  /** Returns the last folder or the user's home if it exists: JavaFX rejects a missing one. */
  private static @Nullable File start() {
    return Stream.of(FOLDER.get(), System.getProperty("user.home", ""))
        .map(File::new)
        // The empty name, before the first dialog, would be the working folder.
        .filter(folder -> folder.isAbsolute() && folder.isDirectory())
        .findFirst()
        .orElse(null);
  }
}
