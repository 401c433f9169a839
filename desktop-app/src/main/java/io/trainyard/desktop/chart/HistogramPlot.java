package io.trainyard.desktop.chart;

import io.trainyard.contract.internal.chart.RoundTicks;
import io.trainyard.contract.network.Histogram;
import io.trainyard.desktop.chart.ItemAxis.Tick;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.ActiveTheme;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import javafx.geometry.Insets;
import javafx.geometry.Point2D;
import javafx.scene.AccessibleRole;
import javafx.scene.paint.Color;

/**
 * Histograms of one quantity at several times, the newest in front. Use it on the JavaFX thread.
 */
public final class HistogramPlot extends ItemPlot {
  private static final Insets MARGINS = new Insets(0, PlotArea.RIGHT, 22, PlotArea.LEFT);
  private static final double ROW_PIXELS = 15;
  private static final double TICK_PIXELS = 70;

  /** The height of each histogram, in distances between two. */
  private static final double HEIGHT = 2.4;

  private final Translations texts;
  private List<Map.Entry<Long, Histogram>> all = List.of();

  public HistogramPlot(Translations texts, ActiveTheme theme) {
    super(theme, MARGINS, DOT, "line-soft");
    this.texts = texts;
    canvas().setManaged(false);
    setAccessibleRole(AccessibleRole.IMAGE_VIEW);
  }

  /** Takes histograms by their iteration, and shows as many as fit. */
  public void show(SortedMap<Long, Histogram> histograms) {
    all = List.copyOf(histograms.entrySet());
    canvas().setVisible(!all.isEmpty());
    redraw();
  }

  @Override
  protected void draw() {
    int count = Math.min(all.size(), Math.max(2, (int) (getHeight() / ROW_PIXELS - HEIGHT)));
    double step = 1 / (count - 1 + HEIGHT);
    ItemAxis x = valueAxis();
    List<Tick> iterations = new ArrayList<>();
    List<Mark> lines = new ArrayList<>();
    List<Mark> areas = new ArrayList<>();
    for (int row = 0; row < count; row++) {
      double age = row / Math.max(1.0, count - 1);
      Map.Entry<Long, Histogram> shown = all.get((int) Math.round((1 - age) * (all.size() - 1)));
      List<Point2D> outline = outline(shown.getValue(), x, row * step, HEIGHT * step);
      Color colour = palette().series(0).interpolate(palette().colour("card"), 0.55 * age);
      lines.add(new Mark(outline, colour));
      areas.add(0, new Mark(outline, colour.deriveColor(0, 1, 1, 0.2)));
      iterations.add(new Tick(row * step, texts.formats().integer(shown.getKey())));
    }
    fill(areas);
    drawMarks(x.placedTicks(), iterations, lines);
  }

  private ItemAxis valueAxis() {
    double from = all.stream().mapToDouble(at -> at.getValue().min()).min().orElse(0);
    double to = all.stream().mapToDouble(at -> at.getValue().max()).max().orElse(1);
    List<Tick> ticks =
        RoundTicks.linear(from, to, Math.max(2, (int) (getWidth() / TICK_PIXELS))).stream()
            .map(value -> new Tick(value, TickLabel.of(value, texts.locale())))
            .toList();
    return new ItemAxis("", new AxisRange(from, to), false, ticks);
  }

  private static List<Point2D> outline(
      Histogram histogram, ItemAxis x, double base, double height) {
    List<Integer> shares = histogram.perMille();
    double width = (histogram.max() - histogram.min()) / shares.size();
    double peak = shares.stream().reduce(1, Math::max);
    List<Point2D> points = new ArrayList<>(List.of(new Point2D(x.position(histogram.min()), base)));
    for (int bin = 0; bin < shares.size(); bin++) {
      double middle = histogram.min() + (bin + 0.5) * width;
      points.add(new Point2D(x.position(middle), base + height * shares.get(bin) / peak));
    }
    points.add(new Point2D(x.position(histogram.max()), base));
    return points;
  }
}
