package io.trainyard.desktop.kind.boxes;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.detection.ObjectBox;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.StyleSheets;
import io.trainyard.desktop.theme.Theme;
import io.trainyard.desktop.theme.ThemePalette;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.image.WritableImage;
import javafx.scene.shape.Rectangle;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class BoxViewTest {
  @BeforeAll
  static void startToolkit() throws Exception {
    WindowThread.start();
  }

  @Test
  void drawsABoxWhereTheCentredPictureHasIt() throws Exception {
    Rectangle frame =
        (Rectangle) view(400, box("shark", 0.25, 0.5, 0.75, 1.2)).lookup(".box-frame");

    assertThat(List.of(frame.getX(), frame.getY(), frame.getWidth(), frame.getHeight()))
        .containsExactly(100.0, 200.0, 200.0, 100.0);
    assertThat(frame.getStroke()).isEqualTo(ThemePalette.of(Theme.LIGHT).colour("box-2"));
  }

  @Test
  void aLabelDoesNotCoverASmallObject() throws Exception {
    BoxView view = view(400, box("shark", 0.25, 0.5, 0.75, 1), box("fish", 0.26, 0.45, 0.28, 0.49));
    Node fish = view.lookup(".box-frame.box-1");

    assertThat(labels(view)).hasSize(2);
    assertThat(
            view.lookup(".box-label.box-2").getBoundsInParent().intersects(fish.getLayoutBounds()))
        .isFalse();
  }

  @Test
  void aSmallPictureHasNoLabelsButTellsItsObjects() throws Exception {
    BoxView view = view(128, box("fish", 0.1, 0.1, 0.9, 0.9));

    assertThat(labels(view)).isEmpty();
    assertThat(view.getAccessibleText()).isEqualTo("reef.jpg 1 fish");
  }

  @Test
  void mistakesDifferInTheirLinesAndWords() throws Exception {
    BoxView view =
        view(
            400,
            box("fish", 0, 0.3, 0.2, 0.6).withOutcome(ObjectBox.FOUND),
            box("fish", 0.3, 0.3, 0.5, 0.6).withOutcome(ObjectBox.MISSED),
            box("shark", 0.7, 0.3, 0.9, 0.6).withOutcome(ObjectBox.INVENTED));

    assertThat(view.lookupAll(".box-frame"))
        .map(frame -> List.copyOf(((Rectangle) frame).getStrokeDashArray()))
        .doesNotHaveDuplicates();
    assertThat(labels(view))
        .map(Label::getText)
        .containsExactlyInAnyOrder("missed: fish", "false: shark");
    assertThat(view.getAccessibleText()).endsWith("1 found, 1 missed, 1 false positive");
  }

  private static ObjectBox box(String name, double xmin, double ymin, double xmax, double ymax) {
    return new ObjectBox(name, null, xmin, ymin, xmax, ymax, null);
  }

  private static List<Label> labels(BoxView view) {
    return view.lookupAll(".box-label").stream()
        .filter(Node::isVisible)
        .map(Label.class::cast)
        .toList();
  }

  /** A picture that is twice as wide as high, in a square. */
  private static BoxView view(double side, ObjectBox... boxes) throws Exception {
    return WindowThread.get(() -> {
      BoxView view =
          new BoxedPicture(
                  "reef.jpg",
                  () -> new WritableImage(20, 10),
                  List.of(boxes),
                  List.of("fish", "shark"))
              .view(new Translations(Language.ENGLISH));
      StyleSheets.apply(new Scene(view, side, side), Theme.LIGHT);
      view.applyCss();
      view.layout();
      return view;
    });
  }
}
