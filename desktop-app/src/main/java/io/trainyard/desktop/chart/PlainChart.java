package io.trainyard.desktop.chart;

import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.theme.ActiveTheme;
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

  private final Plot plot;
  private final Label upwards = LabelFactory.caption("");
  private final Label across = LabelFactory.caption("");
  private @Nullable Content content;

  /**
   * What a chart shows, in the units of its axes.
   *
   * @param curve is interrupted at a point whose y is NaN
   * @param guide a faint line to compare with
   */
  public record Content(
      ItemAxis x, ItemAxis y, List<Point2D> curve, List<Point2D> dots, List<Point2D> guide) {}

  private PlainChart(ActiveTheme activeTheme, double dot) {
    this.plot = new Plot(activeTheme, dot);
    setVgrow(plot, Priority.ALWAYS);
    across.setMaxWidth(Double.MAX_VALUE);
    across.setAlignment(Pos.CENTER);
    across.setPadding(new Insets(0, MARGINS.getRight(), 0, MARGINS.getLeft()));
    getChildren().addAll(upwards, plot, across);
    setSpacing(2);
    setMinSize(0, 0);
  }

  /** Creates a chart for a cloud of dots. */
  public static PlainChart ofDots(ActiveTheme activeTheme) {
    return new PlainChart(activeTheme, MANY_DOTS);
  }

  /** Creates a chart for a curve on which a dot marks a place. */
  public static PlainChart ofCurve(ActiveTheme activeTheme) {
    return new PlainChart(activeTheme, ItemPlot.DOT + 2);
  }

  public void show(Content next) {
    content = next;
    upwards.setText(next.y().title());
    across.setText(next.x().title());
    plot.redraw();
  }

  /** Lays a region over the area between the ends of the axes. */
  public void overlay(Region region) {
    region.setManaged(false);
    plot.cover(region);
  }

  /** Null until something is shown. */
  public @Nullable Content content() {
    return content;
  }

  private final class Plot extends ItemPlot {
    Plot(ActiveTheme theme, double dot) {
      super(theme, MARGINS, dot, "line-soft");
      canvas().setManaged(false);
    }

    void cover(Region region) {
      getChildren().setAll(canvas(), region);
    }

    @Override
    protected void layoutChildren() {
      super.layoutChildren();
      Point2D corner = pixel(new Point2D(0, 1));
      Point2D size = pixel(new Point2D(1, 0)).subtract(corner);
      getChildren().stream()
          .skip(1)
          .forEach(
              node -> node.resizeRelocate(corner.getX(), corner.getY(), size.getX(), size.getY()));
    }

    @Override
    protected void draw() {
      Content shown = content;
      if (shown == null) {
        return;
      }
      ItemAxis x = shown.x();
      ItemAxis y = shown.y();
      Color dots = shown.curve().isEmpty() ? faint(palette().series(0)) : palette().series(1);
      List<Mark> marks = new ArrayList<>();
      shown.dots().forEach(dot -> marks.add(Mark.of(x, y, List.of(dot), dots)));
      marks.add(Mark.of(x, y, shown.curve(), palette().series(0)));
      marks.add(Mark.of(x, y, shown.guide(), faint(palette().colour("muted"))));
      drawMarks(x.placedTicks(), y.placedTicks(), marks);
    }

    private static Color faint(Color colour) {
      return colour.deriveColor(0, 1, 1, DOT_OPACITY);
    }
  }
}
