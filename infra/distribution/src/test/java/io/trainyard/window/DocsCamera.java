package io.trainyard.window;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import javafx.embed.swing.SwingFXUtils;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.image.Image;
import javafx.scene.input.KeyCode;
import javax.imageio.ImageIO;

/** Saves the window as a picture in docs/pictures. */
final class DocsCamera {
  private static final Path FOLDER = Path.of("../../docs/pictures");

  /** Thumbnails and charts arrive after the texts of their page. */
  private static final Duration SETTLING = Duration.ofSeconds(3);

  /** Texts that go away by themselves. */
  private static final Pattern PASSING = Pattern.compile("Loading|has succeeded|runs have ended");

  private DocsCamera() {}

  /** Gives the window the same size and theme on every computer. */
  static void prepare(ControlCenterRobot window) {
    window.on(() -> {
      window.stage().setX(0);
      window.stage().setY(0);
      window.stage().setWidth(1280);
      window.stage().setHeight(800);
      return true;
    });
    window.awaitTexts(List.of("Drop a folder or a file"));
    window.press(KeyCode.CONTROL, KeyCode.COMMA);
    window.click("#theme-dark");
    window.press(KeyCode.CONTROL, KeyCode.DIGIT1);
  }

  /** Takes the picture once the page has shown these texts. */
  static void take(ControlCenterRobot window, String name, String... texts) throws IOException {
    window.awaitTexts(List.of(texts));
    await()
        .atMost(Duration.ofMinutes(2))
        .during(SETTLING)
        .until(() -> !PASSING.matcher(window.page()).find());
    save(window, name, window.stage().getScene());
  }

  /** Takes a picture of a dialog once it has shown this text. */
  static void take(ControlCenterRobot window, String name, Parent dialog, String text)
      throws IOException {
    await().during(SETTLING).until(() -> window.textOf(dialog).contains(text));
    save(window, name, dialog.getScene());
  }

  private static void save(ControlCenterRobot window, String name, Scene scene) throws IOException {
    Image image = window.on(() -> scene.snapshot(null));
    ImageIO.write(
        SwingFXUtils.fromFXImage(image, null), "png", FOLDER.resolve(name + ".png").toFile());
  }
}
