package io.trainyard.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.control.KeyboardFocus;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A window with a search beside the page. */
class ContentFocusTest {
  private final Button search = new Button("Search");
  private final Button start = new Button("Start");
  private final Button next = new Button("Next");
  private final StackPane content = new StackPane(start);
  private Stage stage;

  @BeforeAll
  static void startToolkit() throws Exception {
    WindowThread.start();
  }

  @BeforeEach
  @SuppressWarnings("NullAway.Init") // Set on the JavaFX thread before this method returns.
  void open() throws Exception {
    stage =
        WindowThread.get(() -> {
          Scene scene = new Scene(new HBox(search, content));
          new ContentFocus(content, () -> KeyboardFocus.moveInto(content)).follow(scene);
          Stage opened = new Stage();
          opened.setScene(scene);
          opened.show();
          start.requestFocus();
          return opened;
        });
  }

  @AfterEach
  void close() throws Exception {
    WindowThread.get(() -> {
      stage.close();
      return stage;
    });
  }

  @Test
  void aReplacedButtonLeavesTheFocusInThePage() throws Exception {
    WindowThread.get(() -> content.getChildren().setAll(next));

    assertThat(focusAfterTheNextFrame()).isSameAs(next);
  }

  @Test
  void usersCanLeaveThePage() throws Exception {
    WindowThread.get(() -> {
      search.requestFocus();
      return search;
    });

    assertThat(focusAfterTheNextFrame()).isSameAs(search);
  }

  /** JavaFX moves the focus from a removed control in the next frame. */
  private Node focusAfterTheNextFrame() throws Exception {
    WindowThread.nextFrame();
    return WindowThread.get(() -> stage.getScene().getFocusOwner());
  }
}
