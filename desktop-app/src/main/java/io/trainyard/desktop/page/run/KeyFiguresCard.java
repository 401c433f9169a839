package io.trainyard.desktop.page.run;

import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.page.run.RunKeyFigures.KeyFigure;
import java.util.ArrayList;
import java.util.List;
import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.VBox;

/** The key figures above the charts of a run. */
final class KeyFiguresCard extends GridPane {
  /** Widths in percent: the epochs and the longest captions need more than the attempt. */
  private static final List<Double> WIDTHS = List.of(19.0, 15.5, 16.0, 19.0, 16.0, 14.5);

  /** In a narrower card, the values are smaller. */
  private static final double NARROW_WIDTH = 900;

  private static final PseudoClass NARROW = PseudoClass.getPseudoClass("narrow");

  private final List<Cell> cells = new ArrayList<>();

  private record Cell(Label title, Label value, Label caption) {}

  KeyFiguresCard() {
    getStyleClass().addAll("run-card", "figures");
    setHgap(12);
    widthProperty()
        .addListener(
            (o, before, now) -> pseudoClassStateChanged(NARROW, now.doubleValue() < NARROW_WIDTH));
    for (int i = 0; i < WIDTHS.size(); i++) {
      Cell cell =
          new Cell(
              LabelFactory.of("", "figure-title"),
              LabelFactory.of("", "figure-value"),
              LabelFactory.of("", "figure-caption"));
      VBox box = new VBox(cell.title(), cell.value(), cell.caption());
      box.setMinWidth(0);
      ColumnConstraints column = new ColumnConstraints();
      column.setPercentWidth(WIDTHS.get(i));
      getColumnConstraints().add(column);
      add(box, i, 0);
      cells.add(cell);
    }
  }

  void show(List<KeyFigure> keyFigures) {
    for (int i = 0; i < WIDTHS.size(); i++) {
      KeyFigure figure = keyFigures.get(i);
      Cell cell = cells.get(i);
      cell.title().setText(figure.title());
      cell.value().setText(figure.value());
      cell.caption().setText(figure.caption());
    }
  }
}
