package io.trainyard.desktop.chart;

import io.trainyard.desktop.control.LabelFactory;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.layout.Pane;

/** The titles of both axes, in the margins of a chart. Use it on the JavaFX thread. */
public final class AxisTitles extends Pane {
  private static final double LINE = 15;

  private final Label across = LabelFactory.caption("");
  private final Label upwards = LabelFactory.caption("");
  private final Insets margins;

  /** The margins are those around the plot. */
  public AxisTitles(Insets margins) {
    this.margins = margins;
    across.setAlignment(Pos.CENTER);
    upwards.setAlignment(Pos.CENTER);
    upwards.setRotate(-90);
    setManaged(false);
    setMouseTransparent(true);
    getStyleClass().add("axis-titles");
    getChildren().addAll(across, upwards);
  }

  public void show(String horizontal, String vertical) {
    across.setText(horizontal);
    upwards.setText(vertical);
  }

  @Override
  protected void layoutChildren() {
    double width = getWidth() - margins.getLeft() - margins.getRight();
    across.resizeRelocate(margins.getLeft(), getHeight() - LINE, width, LINE);
    // It turns around its centre, and in a low chart it needs the margins, too.
    double height = getHeight() - margins.getTop() - margins.getBottom();
    double length = Math.min(getHeight(), Math.max(height, upwards.prefWidth(LINE)));
    double centre = Math.max(length / 2, margins.getTop() + height / 2);
    upwards.resizeRelocate((LINE - length) / 2, centre - LINE / 2, length, LINE);
  }
}
