package io.trainyard.desktop.control;

import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.text.Font;
import javafx.scene.text.Text;

/** Creates labels and rows in the styles of trainyard.css. */
public final class LabelFactory {
  private LabelFactory() {}

  public static Label of(String text, String... styles) {
    Label label = new Label(text);
    label.getStyleClass().addAll(styles);
    return label;
  }

  public static Label strong(String text) {
    return of(text, "strong");
  }

  public static Label muted(String text) {
    return of(text, "muted");
  }

  public static Label caption(String text) {
    return of(text, "caption");
  }

  public static Label wrapped(String text, String... styles) {
    Label label = of(text, styles);
    label.setWrapText(true);
    label.setMinHeight(Region.USE_PREF_SIZE);
    return label;
  }

  /** An empty region that pushes the next nodes to the right. */
  public static Region spacer() {
    Region spacer = new Region();
    HBox.setHgrow(spacer, Priority.ALWAYS);
    return spacer;
  }

  public static HBox line(double gap, Node... nodes) {
    HBox line = new HBox(gap, nodes);
    line.setAlignment(javafx.geometry.Pos.CENTER_LEFT);
    return line;
  }

  /** Returns a label that says why a chart or a list is empty. */
  public static Label placeholder(String text) {
    Label label = of(text, "chart-hint");
    label.setWrapText(true);
    return label;
  }

  public static double width(String text, Font font) {
    Text measured = new Text(text);
    measured.setFont(font);
    return measured.getLayoutBounds().getWidth();
  }

  /** A wrapped label that takes room only while it has a text. */
  public static Label optional(String... styles) {
    Label label = wrapped("", styles);
    label.managedProperty().bind(label.textProperty().isNotEmpty());
    return label;
  }
}
