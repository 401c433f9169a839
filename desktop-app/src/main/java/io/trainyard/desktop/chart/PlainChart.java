package io.trainyard.desktop.chart;

import io.trainyard.desktop.chart.ItemPlot.Mark;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.theme.ActiveTheme;
import io.trainyard.desktop.theme.ThemePalette;
import java.util.ArrayList;
import java.util.List;
import javafx.geometry.Insets;
import javafx.geometry.Point2D;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.scene.paint.Color;
import org.jspecify.annotations.Nullable;

/** A curve and dots over two titled axes, without interaction. Use it on the JavaFX thread. */
public final class PlainChart extends VBox {
  private static final Insets MARGINS = new Insets(4, 24, 24, 66);
  private static final double MANY_DOTS = 6;
  private static final double DOT_OPACITY = 0.6;

  private final ActiveTheme activeTheme;
  private final ItemPlot plot;
  private final Label upwards = LabelFactory.caption("");
  private final Label across = LabelFactory.caption("");
  private @Nullable Content content;

  /**
   * What a chart shows, in the units of its axes.
   *
   * @param guide a faint line to compare with
   */
  public record Content(
      ItemAxis x, ItemAxis y, List<Point2D> curve, List<Point2D> dots, List<Point2D> guide) {}

  private PlainChart(ActiveTheme activeTheme, double dot) {
    this.activeTheme = activeTheme;
    this.plot = new ItemPlot(new ChartTheme(activeTheme), MARGINS, dot, "line-soft");
    Region area = new Area();
    setVgrow(area, Priority.ALWAYS);
    across.setMaxWidth(Double.MAX_VALUE);
    across.setAlignment(Pos.CENTER);
    across.setPadding(new Insets(0, MARGINS.getRight(), 0, MARGINS.getLeft()));
    getChildren().addAll(upwards, area, across);
    setSpacing(2);
    setMinSize(0, 0);
    activeTheme.theme().addListener((property, before, now) -> redraw());
    sceneProperty().addListener((property, before, now) -> redraw());
  }

  /** For a cloud of dots. */
  public static PlainChart ofDots(ActiveTheme activeTheme) {
    return new PlainChart(activeTheme, MANY_DOTS);
  }

  /** For a curve on which a dot marks a place. */
  public static PlainChart ofCurve(ActiveTheme activeTheme) {
    return new PlainChart(activeTheme, ItemPlot.DOT + 2);
  }

  public void show(Content next) {
    content = next;
    upwards.setText(next.y().title());
    across.setText(next.x().title());
    redraw();
  }

  /** Null until something is shown. */
  public @Nullable Content content() {
    return content;
  }

  private void redraw() {
    Content shown = content;
    if (shown == null || getScene() == null) {
      return; // Outside a scene, a canvas keeps everything that is ever drawn on it.
    }
    ThemePalette palette = activeTheme.palette();
    Color dots =
        shown.curve().isEmpty()
            ? palette.series(0).deriveColor(0, 1, 1, DOT_OPACITY)
            : palette.series(1);
    List<Mark> marks = new ArrayList<>();
    shown.dots().forEach(dot -> marks.add(mark(shown, List.of(dot), dots)));
    marks.add(mark(shown, shown.curve(), palette.series(0)));
    marks.add(
        mark(shown, shown.guide(), palette.colour("muted").deriveColor(0, 1, 1, DOT_OPACITY)));
    plot.show(shown.x().placedTicks(), shown.y().placedTicks(), marks);
  }

  private static Mark mark(Content in, List<Point2D> points, Color colour) {
    return new Mark(
        points.stream()
            .map(point -> new Point2D(in.x().position(point.getX()), in.y().position(point.getY())))
            .toList(),
        colour);
  }

  /** Gives the canvas its size, and takes none from it. */
  private final class Area extends Region {
    Area() {
      plot.canvas().setManaged(false);
      getChildren().add(plot.canvas());
    }

    @Override
    protected void layoutChildren() {
      if (plot.canvas().getWidth() != getWidth() || plot.canvas().getHeight() != getHeight()) {
        plot.resize(getWidth(), getHeight());
        redraw();
      }
    }
  }
}
