package io.trainyard.desktop.page.run.result;

import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.ProgressMeter;
import javafx.geometry.HPos;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** Names with a bar and figures, below headings. */
class BarList extends ScrollPane {
  private static final double NAME_WIDTH = 220;

  private final GridPane grid = new GridPane();
  private final Label explanation = LabelFactory.wrapped("", "caption");

  BarList() {
    grid.setHgap(14);
    grid.setVgap(7);
    VBox content = new VBox(12, explanation, grid);
    content.getStyleClass().add("facts");
    setContent(content);
    setFitToWidth(true);
    setHbarPolicy(ScrollBarPolicy.NEVER);
    getStyleClass().add("facts-pane");
  }

  /** Empties the list, and shows an explanation above it. */
  void begin(String text) {
    explanation.setText(text);
    grid.getChildren().clear();
  }

  void add(Labeled name, Node... cells) {
    name.setMaxWidth(NAME_WIDTH);
    name.setTooltip(new Tooltip(name.getText()));
    int row = grid.getRowCount();
    grid.add(name, 0, row);
    grid.addRow(row, cells);
  }

  /** Adds cells to the last line. */
  void extend(Node... cells) {
    grid.addRow(grid.getRowCount() - 1, cells);
  }

  /** Adds a row of one part, which reaches from a column to the right edge. */
  void addAcross(Node part, int column) {
    grid.add(part, column, grid.getRowCount(), GridPane.REMAINING, 1);
    GridPane.setMargin(part, new Insets(0, 0, 4, 0));
  }

  static Node bar(double fraction) {
    ProgressMeter meter = new ProgressMeter();
    meter.show(fraction);
    meter.setMinWidth(40);
    GridPane.setHgrow(meter, Priority.ALWAYS);
    return meter;
  }

  static Label figure(String text, String... styles) {
    Label figure = LabelFactory.of(text, styles);
    figure.setMinWidth(USE_PREF_SIZE);
    GridPane.setHalignment(figure, HPos.RIGHT);
    return figure;
  }
}
