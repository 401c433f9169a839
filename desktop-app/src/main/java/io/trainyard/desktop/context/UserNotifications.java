package io.trainyard.desktop.context;

import java.util.List;

/** Shows notifications. Use it on the JavaFX thread. */
public interface UserNotifications {

  /** Shows a notification for some time. It replaces an older one on the same topic. */
  void show(Notification notification);

  /** Reports a failed action with its cause, its consequences and what to do. */
  void failed(String operation, Exception failure);

  /** Shows a notification whose topic is its title. */
  default void show(Kind kind, String title, String text, List<Action> actions) {
    show(new Notification(kind, title, title, text, actions));
  }

  default void show(Kind kind, String title, String text) {
    show(kind, title, text, List.of());
  }

  enum Kind {
    INFO,
    SUCCESS,
    WARNING,
    ERROR
  }

  /** A button of a notification, such as Undo. */
  record Action(String label, Runnable run) {}

  /** A notification. Its topic is never shown, and its text may be empty. */
  record Notification(Kind kind, String topic, String title, String text, List<Action> actions) {
    public Notification {
      actions = List.copyOf(actions);
    }
  }
}
