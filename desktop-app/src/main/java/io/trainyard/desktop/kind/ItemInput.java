package io.trainyard.desktop.kind;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javafx.scene.Node;

/** The card in which the user gives an item to a model. */
public interface ItemInput {
  Node node();

  /** Shows a row of the dataset, by the names of its columns, instead of an invented one. */
  default void startWith(Map<String, String> row) {}

  /** Keeps the item for another model that takes {@linkplain ModelItems#sameAs the same}. */
  default void keepFor(ModelItems items) {}

  /** Whether the card shows this file itself, so that it needs no list of answers. */
  default boolean canShow(Path file) {
    return false;
  }

  /** Opens the dialog in which the user chooses files. */
  default void choose() {}

  /** Shows the item in a file and asks about it. */
  default void load(Path file) {}

  /** Marks the columns whose cells the model could not read. */
  default void markUnreadable(List<String> columns) {}

  /** Drops questions that are not asked yet, because another card takes over. */
  default void stop() {}
}
