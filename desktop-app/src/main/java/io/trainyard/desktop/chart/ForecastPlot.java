package io.trainyard.desktop.chart;

import io.trainyard.contract.internal.chart.ForecastSketch;
import io.trainyard.contract.model.PredictedNumber;
import io.trainyard.desktop.chart.ItemAxis.Tick;
import io.trainyard.desktop.chart.ReadingBox.Reading;
import io.trainyard.desktop.text.LocalFormats;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.ActiveTheme;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import javafx.geometry.Insets;
import javafx.geometry.Point2D;
import javafx.scene.AccessibleRole;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.paint.Color;
import javafx.scene.shape.Line;
import org.jspecify.annotations.Nullable;

/**
 * A series with forecasts and their ranges. The pointer or the arrow keys show the values of one
 * time. Use it on the JavaFX thread.
 */
public final class ForecastPlot extends ItemPlot {
  private static final Insets MARGINS = new Insets(4, 12, 24, 66);
  private static final double DOT = 5;
  private static final double TICK_WIDTH = 140;
  private static final double RANGE_OPACITY = 0.22;
  private static final double GAP = 14;

  private final Translations texts;
  private final Line cursor = new Line();
  private final ReadingBox readings = new ReadingBox();
  private @Nullable ForecastSketch sketch;
  private int time;

  public ForecastPlot(Translations texts, ActiveTheme theme) {
    super(theme, MARGINS, DOT, "line-soft");
    this.texts = texts;
    cursor.getStyleClass().add("cursor-line");
    cursor.visibleProperty().bind(readings.visibleProperty());
    getChildren().addAll(cursor, readings);
    getChildren().forEach(child -> child.setManaged(false));
    getStyleClass().add("chart-pane");
    setFocusTraversable(true);
    setAccessibleRole(AccessibleRole.IMAGE_VIEW);
    setOnMouseMoved(event -> pointAt(event.getX()));
    setOnMouseExited(event -> readings.setVisible(false));
    setOnKeyPressed(this::key);
  }

  public void show(ForecastSketch next) {
    sketch = next;
    time = next.end();
    readings.setVisible(false);
    setAccessibleText(next.chart().name());
    redraw();
  }

  @Override
  protected void draw() {
    ForecastSketch shown = sketch;
    if (shown == null) {
      return;
    }
    ItemAxis x = timeAxis(shown);
    ItemAxis y = ItemAxis.around(shown.values(), texts.formats()::amount);
    Color forecast = palette().series(0);
    List<Mark> lines = new ArrayList<>(marks(x, y, shown.predictions(), forecast));
    lines.addAll(marks(x, y, shown.history(), palette().colour("muted")));
    fill(marks(x, y, shown.ranges(), forecast.deriveColor(0, 1, 1, RANGE_OPACITY)));
    drawMarks(x.placedTicks(), y.placedTicks(), lines);
  }

  private ItemAxis timeAxis(ForecastSketch shown) {
    List<Tick> ticks =
        shown.ticks((int) (getWidth() / TICK_WIDTH)).stream()
            .map(at -> new Tick(at, shown.label(at)))
            .toList();
    return new ItemAxis(
        "", new AxisRange(shown.left(), shown.left() + shown.width()), false, ticks);
  }

  private static List<Mark> marks(
      ItemAxis x, ItemAxis y, List<List<ForecastSketch.Point>> lines, Color colour) {
    return lines.stream()
        .map(line -> line.stream().map(point -> new Point2D(point.time(), point.value())).toList())
        .map(line -> Mark.of(x, y, line, colour))
        .toList();
  }

  private void pointAt(double x) {
    double left = pixel(Point2D.ZERO).getX();
    double fraction = (x - left) / (pixel(new Point2D(1, 0)).getX() - left);
    if (sketch != null) {
      read((int) Math.round(sketch.left() + fraction * sketch.width()));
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
    double x = pixel(new Point2D(timeAxis(shown).position(time), 0)).getX();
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
}
