package io.trainyard.desktop.shell;

import io.trainyard.desktop.context.UserNotifications.Action;
import io.trainyard.desktop.context.UserNotifications.Kind;
import io.trainyard.desktop.context.UserNotifications.Notification;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import java.util.Locale;
import javafx.animation.PauseTransition;
import javafx.scene.AccessibleRole;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import javafx.util.Duration;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.material2.Material2AL;
import org.kordamp.ikonli.material2.Material2OutlinedAL;
import org.kordamp.ikonli.material2.Material2OutlinedMZ;

/** One notification. It closes itself after some time, but not while the user points at it. */
final class NotificationCard extends VBox {
  private static final Duration SHORT = Duration.seconds(10);
  private static final Duration LONG = Duration.minutes(1);

  private final String topic;
  private final PauseTransition lifetime;

  NotificationCard(Notification notification, String closeText, Runnable close) {
    this.topic = notification.topic();
    boolean important = notification.kind() == Kind.ERROR || notification.kind() == Kind.WARNING;
    this.lifetime = new PauseTransition(important ? LONG : SHORT);
    getStyleClass().add("notification-card");
    setAccessibleRole(AccessibleRole.TEXT);
    setAccessibleText(notification.title() + ". " + notification.text());
    getChildren().add(head(notification, closeText, close));
    if (!notification.text().isBlank()) {
      // Without a fixed minimum, a long text is shortened to the space there is.
      Label text = LabelFactory.of(notification.text(), "notification-text");
      text.setWrapText(true);
      text.setTooltip(new Tooltip(notification.text()));
      getChildren().add(text);
    }
    if (!notification.actions().isEmpty()) {
      getChildren().add(buttons(notification, close));
    }
    lifetime.setOnFinished(event -> close.run());
    lifetime.play();
    setOnMouseEntered(event -> lifetime.stop());
    setOnMouseExited(event -> lifetime.playFromStart());
  }

  private static HBox head(Notification notification, String closeText, Runnable close) {
    Label title = LabelFactory.wrapped(notification.title(), "notification-title");
    Nodes.fillWidth(title);
    Button button = Buttons.icon(Material2AL.CLOSE, closeText, close);
    button.getStyleClass().add("notification-close");
    HBox head = new HBox(icon(notification.kind()), title, button);
    head.getStyleClass().add("notification-head");
    return head;
  }

  private static FontIcon icon(Kind kind) {
    FontIcon icon =
        new FontIcon(
            switch (kind) {
              case ERROR -> Material2OutlinedAL.ERROR_OUTLINE;
              case WARNING -> Material2OutlinedMZ.WARNING;
              case SUCCESS -> Material2OutlinedAL.CHECK_CIRCLE;
              case INFO -> Material2OutlinedAL.INFO;
            });
    icon.getStyleClass().addAll("notification-icon", kind.name().toLowerCase(Locale.ROOT));
    return icon;
  }

  private static FlowPane buttons(Notification notification, Runnable close) {
    FlowPane buttons = new FlowPane(6, 6);
    for (Action action : notification.actions()) {
      Runnable closeAndAct =
          () -> {
            close.run();
            action.run().run();
          };
      buttons.getChildren().add(Buttons.small(action.label(), closeAndAct));
    }
    return buttons;
  }

  String topic() {
    return topic;
  }

  /** Stops the timer of a removed card. */
  void stop() {
    lifetime.stop();
  }
}
