package io.trainyard.desktop.page.run.result;

import io.trainyard.contract.detection.ObjectBox;
import io.trainyard.contract.score.AssessedItem;
import io.trainyard.contract.score.Assessment;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.kind.boxes.BoxGallery;
import io.trainyard.desktop.kind.boxes.BoxedPicture;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.VBox;

/** The held-out pictures in which a detector has missed or invented the most objects. */
final class WorstPicturesView extends ScrollPane {
  private final Translations texts;

  WorstPicturesView(Translations texts) {
    this.texts = texts;
    setFitToWidth(true);
    setHbarPolicy(ScrollBarPolicy.NEVER);
    getStyleClass().add("facts-pane");
  }

  void show(Assessment assessment) {
    List<BoxedPicture> pictures =
        assessment.mistakes().items().stream()
            .flatMap(mistake -> picture(mistake).stream())
            .toList();
    String note =
        pictures.isEmpty()
            ? texts.get("result.worstPictures.gone")
            : texts.get("result.worstPictures", pictures.size(), assessment.mistakes().total());
    VBox content = new VBox(10, LabelFactory.wrapped(note, "caption"));
    if (!pictures.isEmpty()) {
      content.getChildren().add(new BoxGallery(pictures, texts));
    }
    content.getStyleClass().add("facts");
    setContent(content);
  }

  private static Optional<BoxedPicture> picture(AssessedItem mistake) {
    List<ObjectBox> boxes = Objects.requireNonNullElse(mistake.boxes(), List.of());
    return Optional.ofNullable(mistake.place().item())
        .map(item -> BoxedPicture.of(item, boxes, List.of()));
  }
}
