package io.trainyard.desktop.control;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.input.DragEvent;
import javafx.scene.input.TransferMode;

/** Lets users drop files on a node. The innermost such node gets them. */
public final class FileDrops {
  private static final String OVER = "over";

  private FileDrops() {}

  /** While files are dragged over it, the node has the style class {@code over}. */
  public static void accept(Node node, Consumer<List<Path>> dropped) {
    // An inner node that takes the files keeps the event from the handler below.
    node.addEventFilter(DragEvent.DRAG_OVER, event -> node.getStyleClass().remove(OVER));
    node.setOnDragOver(event -> {
      if (event.getDragboard().hasFiles()) {
        event.acceptTransferModes(TransferMode.COPY);
        node.getStyleClass().add(OVER);
      }
      event.consume();
    });
    node.setOnDragExited(event -> node.getStyleClass().remove(OVER));
    node.setOnDragDropped(event -> {
      node.getStyleClass().remove(OVER);
      List<File> files = event.getDragboard().getFiles();
      if (!files.isEmpty()) {
        dropped.accept(files.stream().map(File::toPath).toList());
      }
      event.setDropCompleted(!files.isEmpty());
      event.consume();
    });
  }
}
