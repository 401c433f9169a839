package io.trainyard.desktop.shell;

import io.trainyard.desktop.preferences.WindowBounds;
import io.trainyard.desktop.task.UiThread;
import io.trainyard.desktop.task.UiTimers;
import java.util.List;
import javafx.geometry.Rectangle2D;
import javafx.stage.Screen;
import javafx.stage.Stage;
import javafx.stage.WindowEvent;
import javafx.util.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Restores the position of the window, or centres it if that position is no longer on a screen.
 *
 * <p>On Linux, the first window of a JavaFX program shrinks to its minimum size as soon as the
 * window manager has added the frame. So the size is set again afterwards.
 */
final class WindowBoundsMemory {
  private static final double DEFAULT_WIDTH = 1280;
  private static final double DEFAULT_HEIGHT = 800;
  private static final double MIN_VISIBLE = 80;

  /** In this time a window manager adds the frame, but a user does not resize the window. */
  private static final Duration FRAME_TIME = Duration.millis(400);

  private final Stage stage;
  private WindowBounds last = new WindowBounds(0, 0, DEFAULT_WIDTH, DEFAULT_HEIGHT, false);

  WindowBoundsMemory(Stage stage) {
    this.stage = stage;
    stage.xProperty().addListener((o, before, now) -> moved());
    stage.yProperty().addListener((o, before, now) -> moved());
    stage.widthProperty().addListener((o, before, now) -> moved());
    stage.heightProperty().addListener((o, before, now) -> moved());
  }

  private void moved() {
    if (!stage.isMaximized() && !stage.isIconified() && !Double.isNaN(stage.getX())) {
      last =
          new WindowBounds(stage.getX(), stage.getY(), stage.getWidth(), stage.getHeight(), false);
    }
  }

  void restore(@Nullable WindowBounds bounds) {
    List<Rectangle2D> screens = Screen.getScreens().stream().map(Screen::getVisualBounds).toList();
    if (bounds == null || !isReachable(bounds, screens)) {
      Rectangle2D screen = Screen.getPrimary().getVisualBounds();
      open(
          Math.min(DEFAULT_WIDTH, screen.getWidth()), Math.min(DEFAULT_HEIGHT, screen.getHeight()));
      stage.centerOnScreen();
      return;
    }
    stage.setX(bounds.x());
    stage.setY(bounds.y());
    WindowBounds fitting = fitInto(bounds, screens);
    if (bounds.maximized()) {
      setSize(fitting.width(), fitting.height());
      stage.setMaximized(true);
    } else {
      open(fitting.width(), fitting.height());
    }
  }

  /** The bounds, not larger than the largest screen: the scale of the screen may have changed. */
  static WindowBounds fitInto(WindowBounds bounds, List<Rectangle2D> screens) {
    double width = screens.stream().mapToDouble(Rectangle2D::getWidth).max().orElse(DEFAULT_WIDTH);
    double height =
        screens.stream().mapToDouble(Rectangle2D::getHeight).max().orElse(DEFAULT_HEIGHT);
    return new WindowBounds(
        bounds.x(),
        bounds.y(),
        Math.min(bounds.width(), width),
        Math.min(bounds.height(), height),
        bounds.maximized());
  }

  private void setSize(double width, double height) {
    stage.setWidth(width);
    stage.setHeight(height);
  }

  /** Sets the size, and again if the window manager changes it while the window opens. */
  private void open(double width, double height) {
    setSize(width, height);

    stage.addEventHandler(
        WindowEvent.WINDOW_SHOWN,
        event -> {
          UiThread.later(() -> setSize(width, height));
          UiTimers.after(FRAME_TIME, () -> setSize(width, height));
        });
  }

  /** Whether enough of the title bar is on a screen to move the window. */
  static boolean isReachable(WindowBounds bounds, List<Rectangle2D> screens) {
    return screens.stream()
        .anyMatch(screen ->
            bounds.x() + bounds.width() - MIN_VISIBLE > screen.getMinX()
                && bounds.x() + MIN_VISIBLE < screen.getMaxX()
                && bounds.y() >= screen.getMinY() - 1
                && bounds.y() + MIN_VISIBLE < screen.getMaxY());
  }

  /** The position and size while not maximized, and whether the window is maximized. */
  WindowBounds current() {
    return new WindowBounds(last.x(), last.y(), last.width(), last.height(), stage.isMaximized());
  }
}
