package io.trainyard.desktop.page.datasets;

import io.trainyard.client.NewDataset.Content;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.FileChoosers;
import io.trainyard.desktop.control.FileDrops;
import io.trainyard.desktop.text.Translations;
import java.io.File;
import java.nio.file.Path;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Button;
import org.jspecify.annotations.Nullable;

/**
 * Selects a separate test set for the next table or images, by file chooser or drag and drop. IDX
 * datasets include their test files.
 */
final class TestSetFileButton {
  private final Translations texts;
  private final Button node;
  private @Nullable Path chosen;

  TestSetFileButton(Translations texts) {
    this.texts = texts;
    this.node = Buttons.of("", this::pick);
    node.setMaxWidth(Double.MAX_VALUE);
    node.setMinWidth(0);
    FileDrops.accept(node, dropped -> choose(dropped.get(0)));
    choose(null);
  }

  Node node() {
    return node;
  }

  private void pick() {
    File file =
        FileChoosers.open(
            FileChoosers.file(texts.get("datasets.reading.test")), node.getScene().getWindow());
    choose(file == null ? null : file.toPath());
  }

  void choose(@Nullable Path file) {
    chosen = file;
    node.setText(
        file == null
            ? texts.get("datasets.reading.test")
            : texts.get("datasets.reading.testWith", file.getFileName()));
  }

  /** Adds the test set to this upload and clears the selection. */
  Content addTo(Content content) {
    Path test = chosen;
    if (test == null || content instanceof Content.Idx) {
      return content;
    }
    choose(null);
    return content instanceof Content.Table table
        ? new Content.Table(table.table(), Optional.of(test))
        : new Content.Pictures(((Content.Pictures) content).pictures(), Optional.of(test));
  }
}
