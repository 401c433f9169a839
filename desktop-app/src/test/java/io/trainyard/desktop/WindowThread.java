package io.trainyard.desktop;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javafx.animation.AnimationTimer;
import javafx.application.Platform;

/** Runs work of tests on the JavaFX thread. */
public final class WindowThread {
  private WindowThread() {}

  /** Starts JavaFX unless another test of this JVM has started it. */
  public static void start() throws Exception {
    CompletableFuture<Boolean> up = new CompletableFuture<>();
    try {
      Platform.startup(() -> up.complete(true));
    } catch (IllegalStateException e) {
      up.complete(false);
    }
    up.get(1, TimeUnit.MINUTES);
    Platform.setImplicitExit(false);
  }

  /** Waits until JavaFX has drawn two frames and done the work that they caused. */
  public static void nextFrame() throws Exception {
    CompletableFuture<Boolean> drawn = new CompletableFuture<>();
    AnimationTimer timer =
        new AnimationTimer() {
          private int frames;

          @Override
          public void handle(long now) {
            if (++frames > 2) {
              stop();
              Platform.runLater(() -> drawn.complete(true));
            }
          }
        };
    Platform.runLater(timer::start);
    drawn.get(1, TimeUnit.MINUTES);
  }

  public static <T> T get(Callable<T> work) throws Exception {
    CompletableFuture<T> done = new CompletableFuture<>();
    Platform.runLater(() -> {
      try {
        done.complete(work.call());
      } catch (Throwable e) {
        done.completeExceptionally(e);
      }
    });
    return done.get(1, TimeUnit.MINUTES);
  }
}
