package io.trainyard.desktop.page.datasets;

import io.trainyard.client.DatasetFiles;
import io.trainyard.client.NewDataset;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.text.Translations;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.control.Button;
import javafx.scene.control.TextField;
import org.jspecify.annotations.Nullable;

/**
 * The name of the next dataset. Holds back IDX files that were selected one by one until the user
 * confirms a name, because such files all have the same names.
 */
final class DatasetNameField {
  private final Consumer<List<Path>> upload;
  private final TextField field = new TextField();
  private final Button uploadButton;
  private @Nullable List<Path> heldFiles;

  DatasetNameField(Translations texts, Consumer<List<Path>> upload) {
    this.upload = upload;
    this.uploadButton = Buttons.of(texts.get("datasets.reading.upload"), this::uploadHeld);
    field.setId("dataset-name");
    field.setOnAction(event -> uploadHeld());
    uploadButton.setId("upload-named");
    uploadButton.getStyleClass().add("primary");
    uploadButton.setMaxWidth(Double.MAX_VALUE);
    setHeld(null);
  }

  TextField field() {
    return field;
  }

  /** Uploads the files held back; visible only while there are some. */
  Button button() {
    return uploadButton;
  }

  /** Returns true if the files need a name first; otherwise uploads them. */
  boolean holdIfUnnamed(List<Path> files) {
    if (heldFiles != null) {
      // The name belonged to the previous files.
      field.clear();
      setHeld(null);
    }
    Optional<String> suggestion =
        field.getText().isBlank() ? suggestedName(files) : Optional.empty();
    if (suggestion.isEmpty()) {
      upload.accept(files);
      return false;
    }
    field.setText(suggestion.get());
    setHeld(files);
    return true;
  }

  /** The folder name, if the user selected its files and not the folder. */
  private static Optional<String> suggestedName(List<Path> files) {
    if (files.size() == 1) {
      return Optional.empty();
    }
    try {
      List<NewDataset> found = DatasetFiles.of(files);
      boolean separateFiles = found.size() < files.size();
      return separateFiles ? Optional.of(found.get(0).name()) : Optional.empty();
    } catch (TrainyardException e) {
      // The upload reports the error.
      return Optional.empty();
    }
  }

  private void uploadHeld() {
    List<Path> files = heldFiles;
    if (files != null) {
      setHeld(null);
      upload.accept(files);
    }
  }

  private void setHeld(@Nullable List<Path> files) {
    heldFiles = files;
    Nodes.setShown(uploadButton, files != null);
  }

  /** Returns the name for this dataset and clears the field. */
  String nameFor(NewDataset dataset) {
    String name = field.getText().strip();
    field.clear();
    return name.isEmpty() ? dataset.name() : name;
  }
}
