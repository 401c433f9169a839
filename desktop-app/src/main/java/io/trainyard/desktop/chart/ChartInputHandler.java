package io.trainyard.desktop.chart;

import io.trainyard.desktop.chart.PointSeries.Axis;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.ScrollEvent;
import org.jspecify.annotations.Nullable;

/**
 * Zoom and cursor by mouse and keyboard: a drag selects a rectangle, or only a range of x if it is
 * flat; Ctrl and the wheel zoom, a double click resets the zoom. Left and Right move the cursor and
 * Esc hides it, plus and minus zoom x, Shift with Up and Down zooms y, Page Up and Page Down
 * scroll, Home resets the zoom. Use it on the JavaFX thread.
 */
final class ChartInputHandler {
  private static final double ZOOM_IN = 0.8;
  private static final double MIN_DRAG_PIXELS = 5;
  private static final double FLAT_PIXELS = 20;

  /** A narrower range, relative to its values, has no labels that differ. */
  private static final double MIN_RELATIVE_WIDTH = 1e-5;

  private static final double STEP = 0.01;
  private static final double PAGE = 0.5;

  private final SharedChartSettings settings;
  private final PlotArea plotArea;
  private final CursorLayer cursor;
  private final ObjectProperty<@Nullable AxisRange> valueZoom = new SimpleObjectProperty<>();
  private @Nullable Point2D pressed;

  /** The place to which this chart has moved the shared cursor; NaN if it has not. */
  private double placed = Double.NaN;

  /** NaN if the keyboard has placed the cursor. */
  private double pointerY = Double.NaN;

  ChartInputHandler(SharedChartSettings settings, PlotArea plotArea, CursorLayer cursor) {
    this.settings = settings;
    this.plotArea = plotArea;
    this.cursor = cursor;
  }

  /** The visible range of the vertical axis, which belongs to this chart; null fits the curves. */
  ObjectProperty<@Nullable AxisRange> valueZoom() {
    return valueZoom;
  }

  boolean ownsCursor() {
    return placed == settings.cursor().get();
  }

  void cursorMoved() {
    placed = ownsCursor() ? placed : Double.NaN;
  }

  double pointerY() {
    return pointerY;
  }

  /** Hides the cursor, unless it is that of another chart. */
  void releaseCursor() {
    if (ownsCursor()) {
      place(Double.NaN, Double.NaN);
    }
  }

  private void place(double x, double y) {
    // Another chart may have put it at the same place, and has to hide its readings.
    settings.cursor().set(Double.NaN);
    placed = x;
    pointerY = y;
    settings.cursor().set(x);
  }

  void listenTo(Node node) {
    node.addEventHandler(MouseEvent.MOUSE_MOVED, e -> place(plotArea.valueAt(e.getX()), e.getY()));
    node.addEventHandler(MouseEvent.MOUSE_EXITED, e -> releaseCursor());
    node.addEventHandler(MouseEvent.MOUSE_PRESSED, this::pressed);
    node.addEventHandler(MouseEvent.MOUSE_DRAGGED, this::dragged);
    node.addEventHandler(MouseEvent.MOUSE_RELEASED, this::released);
    node.addEventHandler(ScrollEvent.SCROLL, this::scrolled);
    node.addEventHandler(KeyEvent.KEY_PRESSED, this::key);
    node.focusedProperty().subscribe((before, now) -> releaseCursor());
  }

  private void pressed(MouseEvent event) {
    if (event.getSource() instanceof Node node) {
      node.requestFocus();
    }
    if (event.getButton() == MouseButton.PRIMARY) {
      pressed = withinPlot(event);
      if (event.getClickCount() == 2) {
        settings.zoom().set(null);
      }
    }
  }

  private Point2D withinPlot(MouseEvent event) {
    return new Point2D(
        plotArea.pixelAt(plotArea.valueAt(event.getX())),
        Math.clamp(event.getY(), PlotArea.TOP, PlotArea.TOP + plotArea.height()));
  }

  private static boolean isFlat(Point2D from, Point2D to) {
    return Math.abs(from.getY() - to.getY()) < FLAT_PIXELS;
  }

  private void dragged(MouseEvent event) {
    Point2D to = withinPlot(event);
    releaseCursor();
    if (pressed != null && isFlat(pressed, to)) {
      cursor.showSelection(
          new Point2D(pressed.getX(), PlotArea.TOP),
          new Point2D(to.getX(), PlotArea.TOP + plotArea.height()));
    } else if (pressed != null) {
      cursor.showSelection(pressed, to);
    }
  }

  private void released(MouseEvent event) {
    cursor.hideSelection();
    Point2D from = pressed;
    Point2D to = withinPlot(event);
    pressed = null;
    if (from != null && Math.abs(to.getX() - from.getX()) >= MIN_DRAG_PIXELS) {
      zoom(between(plotArea.valueAt(from.getX()), plotArea.valueAt(to.getX())));
      if (!isFlat(from, to)) {
        zoomValues(from.getY(), to.getY());
      }
    }
  }

  private static AxisRange between(double one, double other) {
    return new AxisRange(Math.min(one, other), Math.max(one, other));
  }

  private static boolean isWideEnough(AxisRange range) {
    return range.width() > Math.abs(range.to()) * MIN_RELATIVE_WIDTH
        && Double.isFinite(range.width());
  }

  /** It also sets a zoom of x, so that whatever resets that one resets both. */
  private void zoomValues(double onePixel, double otherPixel) {
    ChartFrame frame = plotArea.frame();
    AxisRange wanted = between(plotArea.heightAt(onePixel), plotArea.heightAt(otherPixel));
    if (frame != null && isWideEnough(wanted)) {
      if (settings.zoom().get() == null) {
        settings.zoom().set(frame.fullRange());
      }
      valueZoom.set(wanted);
    }
  }

  private void scrolled(ScrollEvent event) {
    ChartFrame frame = plotArea.frame();
    if (frame != null && event.isControlDown() && event.getDeltaY() != 0) {
      double factor = event.getDeltaY() > 0 ? ZOOM_IN : 1 / ZOOM_IN;
      zoom(frame.x().zoomed(plotArea.valueAt(event.getX()), factor));
      event.consume();
    }
  }

  private void key(KeyEvent event) {
    ChartFrame frame = plotArea.frame();
    // Alt+Left goes back, and Up and Down alone scroll the page.
    boolean vertical = event.getCode() == KeyCode.UP || event.getCode() == KeyCode.DOWN;
    if (frame == null || event.isAltDown() || (vertical && !event.isShiftDown())) {
      return;
    }
    double margin = plotArea.height() * (1 - ZOOM_IN) / 2;
    double bottom = PlotArea.TOP + plotArea.height();
    AxisRange x = frame.x();
    double middle = (x.from() + x.to()) / 2;
    switch (event.getCode()) {
      case LEFT -> step(x, -STEP);
      case RIGHT -> step(x, STEP);
      case PAGE_UP -> zoom(x.moved(-PAGE));
      case PAGE_DOWN -> zoom(x.moved(PAGE));
      case PLUS, ADD, EQUALS -> zoom(x.zoomed(middle, ZOOM_IN));
      case MINUS, SUBTRACT -> zoom(x.zoomed(middle, 1 / ZOOM_IN));
      case UP -> zoomValues(PlotArea.TOP + margin, bottom - margin);
      case DOWN -> zoomValues(PlotArea.TOP - margin, bottom + margin);
      case ESCAPE -> {
        boolean byKeyboard = ownsCursor() && Double.isNaN(pointerY);
        releaseCursor();
        if (!byKeyboard) {
          return;
        }
      }
      case HOME -> settings.zoom().set(null);
      default -> {
        return;
      }
    }
    event.consume();
  }

  private void step(AxisRange x, double fraction) {
    double at = settings.cursor().get();
    double from = Double.isNaN(at) ? x.to() : at;
    double next = from + fraction * x.width();
    place(Math.clamp(next, x.from(), x.to()), Double.NaN);
  }

  private void zoom(AxisRange wanted) {
    ChartFrame frame = plotArea.frame();
    // A range of two steps has two labels.
    if (frame != null
        && (frame.axis() == Axis.ITERATION ? wanted.width() >= 2 : isWideEnough(wanted))) {
      AxisRange within = wanted.within(frame.fullRange());
      settings.zoom().set(within.width() >= frame.fullRange().width() ? null : within);
    }
  }
}
