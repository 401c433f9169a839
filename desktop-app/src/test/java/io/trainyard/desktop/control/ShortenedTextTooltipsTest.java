package io.trainyard.desktop.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.desktop.WindowThread;
import java.util.Optional;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.VBox;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.material2.Material2AL;

/** A window that is too narrow for one of its labels. */
class ShortenedTextTooltipsTest {
  private final Label longName = new Label("a-very-long-name-of-a-run-that-no-column-can-show");
  private final Label shortName = new Label("cnn", new FontIcon(Material2AL.BAR_CHART));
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
          Scene scene = new Scene(new VBox(longName, shortName), 120, 80);
          new ShortenedTextTooltips().follow(scene);
          Stage opened = new Stage();
          opened.setScene(scene);
          opened.show();
          scene.getRoot().applyCss();
          scene.getRoot().layout();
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
  void showsTheWholeTextOnlyWhileTheMouseIsOnIt() throws Exception {
    assertThat(tooltipAfterMovingTo(longName)).contains(longName.getText());
    assertThat(tooltipAfterMovingTo(shortName)).isEmpty();
    assertThat(longName.getTooltip()).isNull();
  }

  @Test
  void removesTheTextOfACellThatShowsAnotherRow() throws Exception {
    assertThat(tooltipAfterMovingTo(longName)).isPresent();
    WindowThread.get(() -> {
      longName.setText("mlp");
      longName.getScene().getRoot().layout();
      return longName;
    });

    assertThat(tooltipAfterMovingTo(longName)).isEmpty();
  }

  @Test
  void keepsATooltipThatExplainsMore() throws Exception {
    WindowThread.get(() -> {
      longName.setTooltip(new Tooltip("explained"));
      return longName;
    });

    assertThat(tooltipAfterMovingTo(longName)).contains("explained");
  }

  private static Optional<String> tooltipAfterMovingTo(Label label) throws Exception {
    return WindowThread.get(() -> {
      label.fireEvent(move());
      return Optional.ofNullable(label.getTooltip()).map(Tooltip::getText);
    });
  }

  private static MouseEvent move() {
    return new MouseEvent(
        MouseEvent.MOUSE_MOVED,
        5,
        5,
        5,
        5,
        MouseButton.NONE,
        0,
        false,
        false,
        false,
        false,
        false,
        false,
        false,
        false,
        false,
        true,
        null);
  }
}
