package io.trainyard.desktop.chart;

import javafx.scene.Node;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.ScrollEvent;

/**
 * Zoom and cursor by mouse and keyboard: drag selects a range, Ctrl and the wheel zoom, a double
 * click resets the zoom; the arrow keys move the cursor, plus and minus zoom, Page Up and Page Down
 * scroll, Home resets the zoom. Use it on the JavaFX thread.
 */
final class ChartInputHandler {
  private static final double ZOOM_IN = 0.8;
  private static final double MIN_DRAG_PIXELS = 5;
  private static final double STEP = 0.01;
  private static final double PAGE = 0.5;

  private final SharedChartSettings settings;
  private final PlotArea plotArea;
  private final CursorLayer cursor;
  private double pressed = Double.NaN;

  ChartInputHandler(SharedChartSettings settings, PlotArea plotArea, CursorLayer cursor) {
    this.settings = settings;
    this.plotArea = plotArea;
    this.cursor = cursor;
  }

  void listenTo(Node node) {
    node.addEventHandler(MouseEvent.MOUSE_MOVED, this::moved);
    node.addEventHandler(MouseEvent.MOUSE_EXITED, e -> settings.cursor().set(Double.NaN));
    node.addEventHandler(MouseEvent.MOUSE_PRESSED, this::pressed);
    node.addEventHandler(MouseEvent.MOUSE_DRAGGED, this::dragged);
    node.addEventHandler(MouseEvent.MOUSE_RELEASED, this::released);
    node.addEventHandler(ScrollEvent.SCROLL, this::scrolled);
    node.addEventHandler(KeyEvent.KEY_PRESSED, this::key);
  }

  private void moved(MouseEvent event) {
    settings.cursor().set(plotArea.valueAt(event.getX()));
  }

  private void pressed(MouseEvent event) {
    if (event.getSource() instanceof Node node) {
      node.requestFocus();
    }
    if (event.getButton() == MouseButton.PRIMARY) {
      pressed = event.getX();
      if (event.getClickCount() == 2) {
        settings.zoom().set(null);
      }
    }
  }

  private void dragged(MouseEvent event) {
    if (!Double.isNaN(pressed)) {
      cursor.showSelection(
          plotArea.pixelAt(plotArea.valueAt(pressed)),
          plotArea.pixelAt(plotArea.valueAt(event.getX())));
    }
  }

  private void released(MouseEvent event) {
    cursor.hideSelection();
    if (!Double.isNaN(pressed) && Math.abs(event.getX() - pressed) >= MIN_DRAG_PIXELS) {
      double one = plotArea.valueAt(pressed);
      double other = plotArea.valueAt(event.getX());
      zoom(new AxisRange(Math.min(one, other), Math.max(one, other)));
    }
    pressed = Double.NaN;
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
    if (frame == null) {
      return;
    }
    AxisRange x = frame.x();
    double middle = (x.from() + x.to()) / 2;
    switch (event.getCode()) {
      case LEFT -> step(x, -STEP);
      case RIGHT -> step(x, STEP);
      case PAGE_UP -> zoom(x.moved(-PAGE));
      case PAGE_DOWN -> zoom(x.moved(PAGE));
      case PLUS, ADD, EQUALS -> zoom(x.zoomed(middle, ZOOM_IN));
      case MINUS, SUBTRACT -> zoom(x.zoomed(middle, 1 / ZOOM_IN));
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
    settings.cursor().set(Math.min(x.to(), Math.max(x.from(), next)));
  }

  private void zoom(AxisRange wanted) {
    ChartFrame frame = plotArea.frame();
    if (frame != null && wanted.width() > 0) {
      AxisRange within = wanted.within(frame.fullRange());
      settings.zoom().set(within.width() >= frame.fullRange().width() ? null : within);
    }
  }
}
