package io.trainyard.desktop.shell;

import io.trainyard.desktop.context.PageName;
import io.trainyard.desktop.task.UiTimers;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import javafx.application.Platform;
import javafx.util.Duration;

/**
 * Opens each page once and exits, so that the JVM archives the classes that a start needs. Use it
 * on the JavaFX thread.
 */
public final class StartupRehearsal {
  private static final String PROPERTY = "trainyard.rehearsal";
  private static final Duration PAGE_TIME = Duration.millis(200);

  private final MainWindow window;
  private final Queue<PageName> pages = new ArrayDeque<>(List.of(PageName.values()));

  StartupRehearsal(MainWindow window) {
    this.window = window;
  }

  /** Requests the rehearsal. Call it before JavaFX starts. */
  public static void request() {
    System.setProperty(PROPERTY, "true");
    Thread.setDefaultUncaughtExceptionHandler(StartupRehearsal::fail);
  }

  /** Ends at once, because JavaFX would go on with a window that nobody can close. */
  private static void fail(Thread thread, Throwable failure) {
    System.err.println("The control center failed in the thread " + thread.getName() + ":");
    failure.printStackTrace(System.err);
    Runtime.getRuntime().halt(1);
  }

  static boolean isRequested() {
    return Boolean.getBoolean(PROPERTY);
  }

  void next() {
    PageName page = pages.poll();
    if (page == null) {
      Platform.exit();
      return;
    }
    window.layout().open(page);
    UiTimers.after(PAGE_TIME, this::next);
  }
}
