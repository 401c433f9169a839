package io.trainyard.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.context.UserNotifications.Action;
import io.trainyard.desktop.context.UserNotifications.Kind;
import io.trainyard.desktop.context.UserNotifications.Notification;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.TextField;
import javafx.scene.layout.VBox;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class SideBarNotificationsTest {
  private final List<String> events = new ArrayList<>();

  @BeforeAll
  static void startToolkit() throws Exception {
    WindowThread.start();
  }

  private SideBarNotifications notifications() {
    return new SideBarNotifications(
        new Translations(Language.ENGLISH), () -> events.add("focus returned"));
  }

  private static List<String> topics(SideBarNotifications notifications) {
    return ((Parent) notifications)
        .getChildrenUnmodifiable().stream().map(card -> ((NotificationCard) card).topic()).toList();
  }

  @Test
  void aNewerNotificationReplacesOneOnTheSameTopic() throws Exception {
    List<String> shown =
        WindowThread.get(() -> {
          SideBarNotifications notifications = notifications();
          notifications.show(new Notification(Kind.INFO, "runs", "a has ended", "", List.of()));
          notifications.show(Kind.INFO, "Copied", "");
          notifications.show(
              new Notification(Kind.INFO, "runs", "2 runs have ended", "", List.of()));
          return topics(notifications);
        });

    assertThat(shown).containsExactly("Copied", "runs");
  }

  @Test
  void theOldestGivesWay() throws Exception {
    List<String> shown =
        WindowThread.get(() -> {
          SideBarNotifications notifications = notifications();
          List.of("a", "b", "c", "d", "e")
              .forEach(title -> notifications.show(Kind.INFO, title, ""));
          return topics(notifications);
        });

    assertThat(shown).containsExactly("c", "d", "e");
  }

  @Test
  void takesNoFocusAndReturnsItAfterAClick() throws Exception {
    boolean kept =
        WindowThread.get(() -> {
          SideBarNotifications notifications = notifications();
          TextField typing = new TextField();
          Scene scene = new Scene(new VBox(typing, notifications));
          typing.requestFocus();
          Action undo = new Action("Undo", () -> events.add("undone"));
          notifications.show(Kind.INFO, "Archived", "", List.of(undo));
          boolean stillTyping = Objects.equals(scene.getFocusOwner(), typing);
          Button button = (Button) scene.lookup(".small");
          button.requestFocus();
          button.fire();
          return stillTyping;
        });

    assertThat(kept).isTrue();
    assertThat(events).containsExactly("focus returned", "undone");
  }
}
