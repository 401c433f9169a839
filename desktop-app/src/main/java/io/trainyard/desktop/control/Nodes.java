package io.trainyard.desktop.control;

import java.util.List;
import javafx.beans.binding.BooleanBinding;
import javafx.beans.value.ObservableValue;
import javafx.collections.ObservableList;
import javafx.scene.Node;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;

/** Sets properties of nodes that belong together. */
public final class Nodes {
  private Nodes() {}

  /** Adds or removes a style class. */
  public static void mark(Node node, String style, boolean on) {
    node.getStyleClass().remove(style);
    if (on) {
      node.getStyleClass().add(style);
    }
  }

  /** A node that is not shown takes no room. */
  public static void setShown(Node node, boolean shown) {
    node.setVisible(shown);
    node.setManaged(shown);
  }

  public static void fixWidth(Region region, double width) {
    region.setMinWidth(width);
    region.setPrefWidth(width);
    region.setMaxWidth(width);
  }

  /** Lets each node take room only while it is visible. */
  public static void collapseIfHidden(Node... nodes) {
    for (Node node : nodes) {
      node.managedProperty().bind(node.visibleProperty());
    }
  }

  public static void showWhile(Node node, ObservableValue<Boolean> condition) {
    node.visibleProperty().bind(condition);
    collapseIfHidden(node);
  }

  /** Whether a node is visible and in a window. A page that is not shown is in none. */
  public static BooleanBinding seen(Node node) {
    return node.visibleProperty().and(node.sceneProperty().isNotNull());
  }

  /** Lets a region take the rest of the width of its {@link HBox}. */
  public static void fillWidth(Region region) {
    region.setMaxWidth(Double.MAX_VALUE);
    HBox.setHgrow(region, Priority.ALWAYS);
  }

  /** Returns a scroll pane that gives the content its own width. */
  public static ScrollPane scrolling(Node content) {
    ScrollPane pane = new ScrollPane(content);
    pane.setFitToWidth(true);
    return pane;
  }

  /** Leaves a list with equal content alone, so that its nodes keep the focus and the selection. */
  public static <T> void setIfChanged(ObservableList<T> list, List<? extends T> next) {
    if (!list.equals(next)) {
      list.setAll(next);
    }
  }
}
