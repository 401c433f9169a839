package io.trainyard.desktop.control;

import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** A card with a title bar, which can hold tools, and one body. */
public final class PanelCard extends VBox {
  private final HBox head = new HBox();
  private final HBox tools = new HBox();

  public PanelCard(String title, Node... beside) {
    this(beside);
    head.getChildren().add(0, LabelFactory.of(title, "card-title"));
  }

  public PanelCard(Node... head) {
    getStyleClass().add("run-card");
    this.head.getStyleClass().add("card-head");
    this.head.setAlignment(Pos.CENTER_LEFT);
    tools.setAlignment(Pos.CENTER_RIGHT);
    tools.getStyleClass().add("card-tools");
    this.head.getChildren().addAll(head);
    this.head.getChildren().addAll(LabelFactory.spacer(), tools);
    getChildren().add(this.head);
    setMinWidth(0);
  }

  public PanelCard tools(Node... nodes) {
    tools.getChildren().setAll(nodes);
    return this;
  }

  public PanelCard body(Node node) {
    VBox.setVgrow(node, Priority.ALWAYS);
    getChildren().setAll(head, node);
    return this;
  }
}
