package io.trainyard.desktop.page.result;

import io.trainyard.contract.score.AssessedItem;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.page.change.DatasetChanges;
import java.util.List;
import javafx.beans.binding.Bindings;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/**
 * Items as the user knows them, pictures, recordings or rows, below a sentence. Use it on the
 * JavaFX thread.
 */
final class AssessedItemsView extends VBox {
  private final Label explanation = LabelFactory.wrapped("", "caption");
  private final HBox head = LabelFactory.line(12, explanation, LabelFactory.spacer());
  private final StringProperty sentence = new SimpleStringProperty("");
  private final AssessedPictures pictures;
  private final AssessedRows rows;

  /**
   * Creates the view.
   *
   * @param name for screen readers
   * @param tools stand beside the sentence
   */
  AssessedItemsView(DatasetChanges changes, String name, Node... tools) {
    super(8);
    this.pictures = new AssessedPictures(changes);
    this.rows = new AssessedRows(changes, name);
    head.getChildren().addAll(tools);
    explanation
        .textProperty()
        .bind(
            Bindings.createStringBinding(
                () ->
                    (sentence.get()
                            + "\n"
                            + (getChildren().size() > 1
                                ? changes.keysHint(/* stored= */ true)
                                : ""))
                        .strip(),
                sentence,
                changes.versions(),
                changes.draft(),
                getChildren()));
    setVgrow(pictures, Priority.ALWAYS);
    setVgrow(rows, Priority.ALWAYS);
  }

  void show(String text, List<AssessedItem> items) {
    sentence.set(text);
    boolean drawn = AssessedPictures.areDrawn(items) || AssessedPictures.areTexts(items);
    pictures.show(drawn ? items : List.of());
    rows.show(drawn ? List.of() : items);
    List<Node> parts = items.isEmpty() ? List.of(head) : List.of(head, drawn ? pictures : rows);
    if (!getChildren().equals(parts)) {
      getChildren().setAll(parts);
    }
  }

  void focusFirst() {
    applyCss();
    if (getChildren().contains(rows)) {
      rows.focus(0);
    } else {
      pictures.focusFirst();
    }
  }
}
