package io.trainyard.desktop.kind.boxes;

import io.trainyard.contract.detection.BoundingBox;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds places for the labels of boxes, one after the other. A label touches its box, stays in the
 * picture, and covers neither another label nor much of any object.
 */
final class LabelPlaces {
  /** The share of an object's box that one label may cover. */
  private static final double MAX_COVERED = 0.15;

  private final BoundingBox picture;
  private final List<BoundingBox> objects;
  private final List<BoundingBox> taken = new ArrayList<>();

  LabelPlaces(BoundingBox picture, List<BoundingBox> objects) {
    this.picture = picture;
    this.objects = objects;
  }

  /** Takes the best free place: above the box, at its top, or below it. */
  Optional<BoundingBox> take(BoundingBox box, double width, double height) {
    double left = Math.max(picture.xmin(), Math.min(box.xmin(), picture.xmax() - width));
    Optional<BoundingBox> place =
        Stream.of(box.ymin() - height, box.ymin(), box.ymax())
            .filter(top ->
                top >= picture.ymin() && top + height <= picture.ymax() && width <= picture.width())
            .map(top -> new BoundingBox(left, top, left + width, top + height))
            .filter(this::isFree)
            .findFirst();
    place.ifPresent(taken::add);
    return place;
  }

  private boolean isFree(BoundingBox place) {
    return taken.stream().allMatch(label -> label.clippedTo(place).area() == 0)
        && objects.stream()
            .allMatch(object -> object.clippedTo(place).area() <= MAX_COVERED * object.area());
  }
}
