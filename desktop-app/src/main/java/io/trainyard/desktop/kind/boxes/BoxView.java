package io.trainyard.desktop.kind.boxes;

import io.trainyard.contract.detection.BoundingBox;
import io.trainyard.contract.detection.ObjectBox;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.text.Translations;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import javafx.scene.AccessibleRole;
import javafx.scene.control.Label;
import javafx.scene.image.Image;
import javafx.scene.image.ImageView;
import javafx.scene.layout.Region;
import javafx.scene.shape.Rectangle;

/**
 * A picture with boxes, as large as this region allows. A label for which there is no room appears
 * while the pointer is on its box.
 */
public final class BoxView extends Region {
  /** On a smaller picture, labels would be all that one sees. */
  private static final double MIN_LABELLED_SIDE = 300;

  private final BoxTexts words;
  private final ImageView image = new ImageView();
  private List<Mark> marks = List.of();

  private record Mark(ObjectBox box, Rectangle frame, Label label) {}

  public BoxView(Translations texts) {
    words = new BoxTexts(texts);
    getStyleClass().add("box-view");
    setAccessibleRole(AccessibleRole.IMAGE_VIEW);
    setMinSize(0, 0);
    setPrefSize(0, 0);
  }

  /** Shows a picture, whose first boxes have the first choice of places for their labels. */
  public void show(BoxedPicture picture) {
    image.setImage(picture.image().get());
    marks = picture.boxes().stream().map(box -> mark(box, picture.classes())).toList();
    getChildren().setAll(image);
    // The pointer must reach a small box within a large one.
    marks.stream()
        .sorted(Comparator.comparingDouble(mark -> -mark.box().bounds().area()))
        .forEach(mark -> getChildren().add(mark.frame()));
    marks.forEach(mark -> getChildren().add(mark.label()));
    setAccessibleText((picture.name() + " " + words.counts(picture.boxes())).strip());
  }

  private Mark mark(ObjectBox box, List<String> classes) {
    String style = BoxTexts.style(box, classes);
    Rectangle frame = new Rectangle();
    frame.getStyleClass().addAll("box-frame", style);
    frame.setManaged(false);
    frame.hoverProperty().addListener((o, before, now) -> requestLayout());
    Label label = LabelFactory.of(words.label(box), "box-label", style);
    label.setMouseTransparent(true);
    label.setManaged(false);
    return new Mark(box, frame, label);
  }

  @Override
  protected void layoutChildren() {
    Image shown = image.getImage();
    if (shown == null || shown.isError()) {
      return;
    }
    double scale = Math.min(getWidth() / shown.getWidth(), getHeight() / shown.getHeight());
    double width = Math.max(1, Math.floor(shown.getWidth() * scale));
    double height = Math.max(1, Math.floor(shown.getHeight() * scale));
    double left = Math.floor((getWidth() - width) / 2);
    double top = Math.floor((getHeight() - height) / 2);
    image.setFitWidth(width);
    image.setFitHeight(height);
    image.relocate(left, top);
    layoutMarks(new BoundingBox(left, top, left + width, top + height));
  }

  private void layoutMarks(BoundingBox picture) {
    boolean roomy = Math.max(picture.width(), picture.height()) >= MIN_LABELLED_SIDE;
    List<BoundingBox> frames = marks.stream().map(mark -> layoutFrame(mark, picture)).toList();
    LabelPlaces places = new LabelPlaces(picture, frames);
    for (int i = 0; i < marks.size(); i++) {
      Mark mark = marks.get(i);
      BoundingBox frame = frames.get(i);
      Label label = mark.label();
      label.autosize();
      // Among judged boxes, the mistakes need the room.
      Optional<BoundingBox> place =
          roomy && !ObjectBox.FOUND.equals(mark.box().outcome())
              ? places.take(frame, label.getWidth(), label.getHeight())
              : Optional.empty();
      label.setVisible(place.isPresent() || mark.frame().isHover());
      label.setViewOrder(mark.frame().isHover() ? -1 : 0);
      label.relocate(
          Math.max(0, Math.min(frame.xmin(), picture.xmax() - label.getWidth())),
          place.map(BoundingBox::ymin).orElse(Math.max(0, frame.ymin() - label.getHeight())));
    }
  }

  private static BoundingBox layoutFrame(Mark mark, BoundingBox picture) {
    BoundingBox exact =
        mark.box().bounds().clippedTo(BoundingBox.WHOLE).mapped(BoundingBox.WHOLE, picture);
    Rectangle frame = mark.frame();
    frame.setX(Math.rint(exact.xmin()));
    frame.setY(Math.rint(exact.ymin()));
    frame.setWidth(Math.max(2, Math.rint(exact.xmax()) - frame.getX()));
    frame.setHeight(Math.max(2, Math.rint(exact.ymax()) - frame.getY()));

    return new BoundingBox(
        frame.getX(),
        frame.getY(),
        frame.getX() + frame.getWidth(),
        frame.getY() + frame.getHeight());
  }
}
