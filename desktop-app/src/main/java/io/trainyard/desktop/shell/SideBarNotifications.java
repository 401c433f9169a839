package io.trainyard.desktop.shell;

import io.trainyard.desktop.context.UserNotifications;
import io.trainyard.desktop.context.UserNotifications.Action;
import io.trainyard.desktop.context.UserNotifications.Kind;
import io.trainyard.desktop.context.UserNotifications.Notification;
import io.trainyard.desktop.control.ClipboardText;
import io.trainyard.desktop.control.KeyboardFocus;
import io.trainyard.desktop.text.FailureMessage;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import javafx.geometry.Pos;
import javafx.scene.layout.VBox;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shows notifications in the free space of the side bar, where they cover nothing and never take
 * the keyboard focus. The newest is at the bottom; older ones give way to it.
 */
final class SideBarNotifications extends VBox implements UserNotifications {
  private static final Logger LOG = LoggerFactory.getLogger(SideBarNotifications.class);
  private static final int MAX_CARDS = 3;
  private static final double GAP = 8;

  private final Translations texts;
  private final Runnable returnFocus;

  /** {@code returnFocus} focuses the page after a notification with the focus has closed. */
  SideBarNotifications(Translations texts, Runnable returnFocus) {
    super(GAP);
    this.texts = texts;
    this.returnFocus = returnFocus;
    setAlignment(Pos.BOTTOM_LEFT);
    setMinHeight(0);
    setId("notifications");
    getStyleClass().add("notifications");
  }

  @Override
  public void show(Notification notification) {
    cards().stream().filter(card -> card.topic().equals(notification.topic())).forEach(this::close);
    NotificationCard[] card = new NotificationCard[1];
    card[0] =
        new NotificationCard(notification, texts.get("shell.close"), () -> this.close(card[0]));
    getChildren().add(card[0]);
    applyCss();
    while (getChildren().size() > 1 && !fits()) {
      close(cards().get(0));
    }
  }

  private List<NotificationCard> cards() {
    return getChildren().stream().map(NotificationCard.class::cast).toList();
  }

  private boolean fits() {
    return getChildren().size() <= MAX_CARDS
        && (getHeight() <= 0 || prefHeight(getWidth()) <= getHeight());
  }

  private void close(NotificationCard card) {
    card.stop();
    boolean focused = KeyboardFocus.isWithin(card);
    getChildren().remove(card);
    if (focused) {
      returnFocus.run();
    }
  }

  @Override
  public void failed(String operation, Exception failure) {
    LOG.atWarn().setCause(failure).addKeyValue("operation", operation).log("An operation failed");
    FailureMessage text = FailureMessage.of(texts, failure);
    Action copy =
        new Action(
            texts.get("failure.copy"), () -> ClipboardText.copy(operation + "\n" + text.details()));
    show(
        Kind.ERROR,
        texts.get("failure.title", operation),
        text.happened() + "\n" + text.means(),
        List.of(copy));
  }

  /** Stops the timers. */
  void close() {
    cards().forEach(NotificationCard::stop);
  }
}
