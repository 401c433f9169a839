package io.trainyard.desktop.kind.boxes;

import io.trainyard.contract.detection.ObjectBox;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.StackPane;
import javafx.scene.shape.Rectangle;

/** Says what the colours and the lines of boxes stand for. */
public final class BoxLegend {
  private BoxLegend() {}

  /** The name of a class after its colour. */
  public static Label entry(String name, List<String> classes) {
    Rectangle swatch = new Rectangle(10, 10);
    swatch.getStyleClass().addAll("box-swatch", BoxTexts.style(name, classes));
    return entry(name, swatch);
  }

  private static Label entry(String text, Node swatch) {
    Label entry = LabelFactory.of(text, "box-legend");
    entry.setGraphic(swatch);
    return entry;
  }

  /** The outcomes if the boxes of these pictures are judged, and else the classes that occur. */
  static Node of(List<BoxedPicture> pictures, Translations texts) {
    List<ObjectBox> boxes = pictures.stream().flatMap(picture -> picture.boxes().stream()).toList();
    FlowPane legend = new FlowPane(16, 4);
    if (boxes.stream().anyMatch(box -> box.outcome() != null)) {
      BoxTexts.OUTCOMES.forEach(outcome -> legend.getChildren().add(outcome(outcome, texts)));
    } else {
      boxes.stream()
          .map(ObjectBox::label)
          .distinct()
          .sorted()
          .forEach(name -> legend.getChildren().add(entry(name, pictures.get(0).classes())));
    }
    return legend;
  }

  private static Label outcome(String outcome, Translations texts) {
    Rectangle frame = new Rectangle(24, 14);

    frame.getStyleClass().addAll("box-frame", "box-" + outcome);
    StackPane ground = new StackPane(frame);
    ground.getStyleClass().add("box-ground");
    return entry(texts.get("boxes.legend." + outcome), ground);
  }
}
