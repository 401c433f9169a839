package io.trainyard.desktop.chart;

import io.trainyard.contract.internal.chart.ForecastSketch;
import io.trainyard.contract.model.PredictedNumber;
import io.trainyard.desktop.chart.ItemAxis.Tick;
import io.trainyard.desktop.chart.ItemPlot.Mark;
import io.trainyard.desktop.chart.ReadingBox.Reading;
import io.trainyard.desktop.text.LocalFormats;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.ActiveTheme;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import javafx.geometry.Insets;
import javafx.geometry.Point2D;
import javafx.scene.AccessibleRole;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.Region;
import javafx.scene.paint.Color;
import javafx.scene.shape.Line;
import org.jspecify.annotations.Nullable;

/**
 * A series with forecasts and their ranges. The pointer or the arrow keys show the values of one
 * time. Use it on the JavaFX thread.
 */
public final class ForecastPlot extends Region {
  private static final Insets MARGINS = new Insets(4, 12, 24, 66);
  private static final double DOT = 5;
  private static final double TICK_WIDTH = 140;
  private static final double RANGE_OPACITY = 0.22;
  private static final double GAP = 14;

  private final Translations texts;
  private final ActiveTheme theme;
  private final ItemPlot plot;
  private final Line cursor = new Line();
  private final ReadingBox readings = new ReadingBox();
  private @Nullable ForecastSketch sketch;
  private int time;

  public ForecastPlot(Translations texts, ActiveTheme theme) {
    this.texts = texts;
    this.theme = theme;
    this.plot = new ItemPlot(new ChartTheme(theme), MARGINS, DOT, "line-soft");
    cursor.getStyleClass().add("cursor-line");
    cursor.visibleProperty().bind(readings.visibleProperty());
    getChildren().addAll(plot.canvas(), cursor, readings);
    getChildren().forEach(child -> child.setManaged(false));
    getStyleClass().add("chart-pane");
    setFocusTraversable(true);
    setAccessibleRole(AccessibleRole.IMAGE_VIEW);
    setOnMouseMoved(event -> pointAt(event.getX()));
    setOnMouseExited(event -> readings.setVisible(false));
    setOnKeyPressed(this::key);
    theme.theme().addListener((property, before, now) -> redraw());
    sceneProperty().addListener((property, before, now) -> redraw());
  }

  public void show(ForecastSketch next) {
    sketch = next;
    time = next.end();
    readings.setVisible(false);
    setAccessibleText(next.chart().name());
    redraw();
  }

  private void redraw() {
    ForecastSketch shown = sketch;
    if (shown == null || getScene() == null) {
      return; // Outside a scene, a canvas keeps everything that is ever drawn on it.
    }
    ItemAxis up = ItemAxis.around(shown.values(), texts.formats()::amount);
    Color forecast = theme.palette().series(0);
    List<Mark> lines = new ArrayList<>(marks(shown, up, shown.predictions(), forecast));
    lines.addAll(marks(shown, up, shown.history(), theme.palette().colour("muted")));
    List<Tick> times =
        shown.ticks((int) (getWidth() / TICK_WIDTH)).stream()
            .map(at -> new Tick(place(shown, at), shown.label(at)))
            .toList();
    plot.fill(marks(shown, up, shown.ranges(), forecast.deriveColor(0, 1, 1, RANGE_OPACITY)));
    plot.show(times, up.placedTicks(), lines);
  }

  private static List<Mark> marks(
      ForecastSketch in, ItemAxis up, List<List<ForecastSketch.Point>> lines, Color colour) {
    Function<ForecastSketch.Point, Point2D> placed =
        point -> new Point2D(place(in, point.time()), up.position(point.value()));
    return lines.stream()
        .map(line -> new Mark(line.stream().map(placed).toList(), colour))
        .toList();
  }

  private static double place(ForecastSketch in, double at) {
    return (at - in.left()) / in.width();
  }

  private void pointAt(double x) {
    double left = plot.pixel(Point2D.ZERO).getX();
    double share = (x - left) / (plot.pixel(new Point2D(1, 0)).getX() - left);
    if (sketch != null) {
      read((int) Math.round(sketch.left() + share * sketch.width()));
    }
  }

  private void key(KeyEvent event) {
    if (event.getCode() == KeyCode.LEFT || event.getCode() == KeyCode.RIGHT) {
      read(time + (event.getCode() == KeyCode.LEFT ? -1 : 1));
      event.consume();
    }
  }

  private void read(int wanted) {
    ForecastSketch shown = sketch;
    if (shown == null || shown.end() <= shown.first()) {
      return;
    }
    time = Math.max(shown.first(), Math.min(shown.end() - 1, wanted));
    List<Reading> values = values(shown);
    readings.show(shown.label(time), values);
    setAccessibleText(
        shown.label(time)
            + values.stream()
                .map(reading -> ", " + reading.name() + " " + reading.value())
                .collect(Collectors.joining()));
    double x = plot.pixel(new Point2D(place(shown, time), 0)).getX();
    cursor.setLayoutX(x);
    cursor.setEndY(getHeight() - MARGINS.getBottom());
    readings.relocate(x > getWidth() / 2 ? x - GAP - readings.getWidth() : x + GAP, GAP);
  }

  private List<Reading> values(ForecastSketch shown) {
    LocalFormats formats = texts.formats();
    List<Reading> values = new ArrayList<>();
    shown.actual(time).ifPresent(value -> values.add(reading("actual", formats.amount(value))));
    PredictedNumber number = shown.predicted(time).orElse(null);
    if (number != null) {
      values.add(reading("predicted", formats.amount(number.value())));
      String range =
          texts.get("models.between", formats.amount(number.low()), formats.amount(number.high()));
      values.add(reading("range", range));
    }
    return values;
  }

  private Reading reading(String key, String value) {
    return new Reading(texts.get("result.forecast." + key), value, null);
  }

  @Override
  protected void layoutChildren() {
    if (plot.canvas().getWidth() != getWidth() || plot.canvas().getHeight() != getHeight()) {
      plot.resize(getWidth(), getHeight());
      redraw();
    }
  }
}
