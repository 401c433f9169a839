package io.trainyard.desktop.task;

import javafx.animation.KeyFrame;
import javafx.animation.PauseTransition;
import javafx.animation.Timeline;
import javafx.util.Duration;

/** Creates timers whose actions run on the JavaFX thread. */
public final class UiTimers {
  private UiTimers() {}

  /** Returns a timer that repeats the action while it plays. It is not started yet. */
  public static Timeline every(Duration interval, Runnable action) {
    Timeline timer = new Timeline(new KeyFrame(interval, event -> action.run()));
    timer.setCycleCount(Timeline.INDEFINITE);
    return timer;
  }

  public static void after(Duration delay, Runnable action) {
    PauseTransition pause = new PauseTransition(delay);
    pause.setOnFinished(event -> action.run());
    pause.play();
  }
}
