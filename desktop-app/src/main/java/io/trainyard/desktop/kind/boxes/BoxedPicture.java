package io.trainyard.desktop.kind.boxes;

import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.detection.ObjectBox;
import io.trainyard.desktop.kind.ItemDrawing;
import io.trainyard.desktop.text.Translations;
import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.image.Image;

/**
 * A picture with its objects.
 *
 * @param name its file; empty if that is not known
 * @param boxes in fractions of the picture's width and height
 * @param classes all classes of the dataset, whose order decides their colours
 */
public record BoxedPicture(
    String name, Supplier<Image> image, List<ObjectBox> boxes, List<String> classes)
    implements ItemDrawing {

  /** Returns nothing unless the label of the item is boxes. */
  public static Optional<BoxedPicture> of(ItemSample item, List<String> classes) {
    return Optional.ofNullable(item.boxes()).map(boxes -> of(item, boxes, classes));
  }

  public static BoxedPicture of(ItemSample item, List<ObjectBox> boxes, List<String> classes) {
    return new BoxedPicture(
        Objects.requireNonNullElse(item.file(), ""),
        () -> new Image(new ByteArrayInputStream(item.picture())),
        boxes,
        classes);
  }

  @Override
  public Node tile(Translations texts) {
    return square(texts, TILE_HEIGHT);
  }

  @Override
  public Node square(Translations texts, double side) {
    BoxView view = view(texts);
    view.setPrefSize(side, side);
    return view;
  }

  BoxView view(Translations texts) {
    BoxView view = new BoxView(texts);
    view.show(this);
    return view;
  }
}
