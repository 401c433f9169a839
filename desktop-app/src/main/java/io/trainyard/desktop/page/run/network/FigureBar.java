package io.trainyard.desktop.page.run.network;

import io.trainyard.desktop.chart.AxisRange;
import io.trainyard.desktop.chart.ItemAxis;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;

/** One figure of one layer, as a number and as a bar. The update ratio is a dot on its band. */
final class FigureBar extends Region {
  /** The room for the number, before the bar. */
  static final double NUMBER = 56;

  private static final double THICKNESS = 8;
  private static final double DOT = 10;

  private final Label number = LabelFactory.of("", "layer-number");
  private final Region track = part("figure-track");
  private final Region band = part("figure-band");
  private final Region bar = part("figure-bar");
  private AxisRange usual = new AxisRange(0, 0);
  private double position;

  FigureBar(LayerFigure figure) {

    band.setVisible(figure == LayerFigure.UPDATE);
    Nodes.mark(bar, "dot", figure == LayerFigure.UPDATE);
    getChildren().addAll(number, track, band, bar);
  }

  private static Region part(String style) {
    Region part = new Region();
    part.getStyleClass().add(style);
    return part;
  }

  void show(ItemAxis axis, AxisRange updates, double value, String text) {
    number.setText(text);
    position = axis.position(value);
    usual = new AxisRange(axis.position(updates.from()), axis.position(updates.to()));
    requestLayout();
  }

  @Override
  protected void layoutChildren() {
    double length = Math.max(0, getWidth() - NUMBER);
    double top = Math.round((getHeight() - THICKNESS) / 2);
    number.resizeRelocate(0, 0, NUMBER - 8, getHeight());
    track.resizeRelocate(NUMBER, top, length, THICKNESS);
    band.resizeRelocate(NUMBER + usual.from() * length, top, usual.width() * length, THICKNESS);
    if (band.isVisible()) {
      bar.resizeRelocate(
          NUMBER + position * length - DOT / 2, top - (DOT - THICKNESS) / 2, DOT, DOT);
    } else {
      bar.resizeRelocate(NUMBER, top, position * length, THICKNESS);
    }
  }
}
