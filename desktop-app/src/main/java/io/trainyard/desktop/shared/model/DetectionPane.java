package io.trainyard.desktop.shared.model;

import io.trainyard.contract.detection.BoundingBox;
import io.trainyard.contract.detection.ObjectBox;
import io.trainyard.contract.model.PictureUse;
import io.trainyard.contract.model.Prediction;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.kind.boxes.BoxView;
import io.trainyard.desktop.kind.boxes.BoxedPicture;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.Observable;
import javafx.geometry.Insets;
import javafx.scene.control.Label;
import javafx.scene.image.Image;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.StackPane;

/** The user's picture with the boxes of a detector, beside or above the card of that model. */
final class DetectionPane extends BorderPane {
  private static final double GAP = 16;

  private final PredictionViewModel model;
  private final Translations texts;
  private final BoxView view;
  private final ObjectCounts counts;
  private final Label hint = LabelFactory.placeholder("");

  /**
   * Creates the pane.
   *
   * @param alone false if it shares the width with other models
   * @param choose lets the user choose a picture
   */
  DetectionPane(
      PredictionViewModel model,
      PredictionCard card,
      Translations texts,
      boolean alone,
      Runnable choose) {
    this.model = model;
    this.texts = texts;
    view = new BoxView(texts);
    counts = new ObjectCounts(texts, this::show);
    card.answerWith(counts);
    hint.setMaxSize(Double.MAX_VALUE, Double.MAX_VALUE);
    hint.setOnMouseClicked(click -> choose.run());
    StackPane stage = new StackPane(view, hint);
    stage.getStyleClass().add("detection-stage");
    setCenter(stage);
    place(card, alone);
    Stream.<Observable>of(model.questionChanges(), model.state(), model.pending(), model.details())
        .forEach(value -> value.addListener(any -> show()));
    show();
  }

  private void place(PredictionCard card, boolean beside) {
    card.getStyleClass().add(beside ? "beside-picture" : "below-picture");
    setMargin(card, beside ? new Insets(0, 0, 0, GAP) : new Insets(GAP, 0, 0, 0));
    (beside ? rightProperty() : bottomProperty()).set(card);
    setPrefWidth(0);
  }

  private void show() {
    List<String> classes =
        model.details().get().map(details -> details.label().names()).orElse(List.of());
    Optional<Prediction> answer = model.answer();
    List<ObjectBox> boxes = answer.map(known -> counted(known, classes)).orElse(List.of());
    Image image =
        model.question().orElse(null) instanceof ModelQuestion.FileItem file ? file.shown() : null;
    counts.setVisible(answer.isPresent());
    view.setVisible(image != null);
    hint.setVisible(image == null);
    hint.setText(texts.get(model.question().isEmpty() ? "models.dropHint" : "models.notDrawn"));
    if (image != null) {
      view.show(new BoxedPicture("", () -> image, boxes, classes));
    }
  }

  /** Counts the boxes that reach the threshold, and returns them in fractions of the picture. */
  private List<ObjectBox> counted(Prediction answer, List<String> classes) {
    PictureUse size = Objects.requireNonNull(answer.picture());
    BoundingBox pixels = new BoundingBox(0, 0, size.width(), size.height());
    return counts.show(Objects.requireNonNull(answer.objects()), classes).stream()
        .map(box ->
            ObjectBox.of(
                box.label(), box.probability(), box.bounds().mapped(pixels, BoundingBox.WHOLE)))
        .toList();
  }
}
