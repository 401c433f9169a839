package io.trainyard.data.extension.detection.annotation;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.detection.BoundingBox;
import io.trainyard.contract.detection.PredictedObjects;
import io.trainyard.data.picture.file.ExifOrientation;
import io.trainyard.data.picture.file.UnreadablePictureException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Converts the boxes of annotations to fractions of their upright pictures, and notes what it
 * guesses and leaves out. Not thread-safe.
 */
final class UprightBoxes {
  private final CountedNotes notes;

  UprightBoxes(CountedNotes notes) {
    this.notes = notes;
  }

  /** Throws if the picture is to be left out. */
  List<DrawnBox> of(Annotation annotation, UprightSize picture, String name)
      throws UnreadablePictureException {
    if (annotation.boxes.size() > PredictedObjects.MAX_BOXES) {
      throw new UnreadablePictureException(
          ImportNote.FAULT_TOO_MANY_BOXES, PredictedObjects.MAX_BOXES);
    }
    if (annotation.boxes.isEmpty()) {
      notes.add(ImportNote.PICTURES_WITHOUT_OBJECTS, name);
      return List.of();
    }
    boolean asStored = isDrawnAsStored(annotation, picture, name);
    UprightSize drawnOn = asStored ? picture.swapped() : picture;
    BoundingBox stated = annotation.frame(drawnOn);
    boolean swap = !asStored && picture.isSideways() && annotation.hasSwappedSize(picture);
    BoundingBox frame = swap ? new BoundingBox(0, 0, stated.ymax(), stated.xmax()) : stated;
    if (!annotation.fractions && !frame.equals(drawnOn.pixels())) {
      notes.add(ImportNote.BOXES_SCALED, name);
    }
    List<DrawnBox> boxes = new ArrayList<>();
    Set<DrawnBox> seen = new HashSet<>();
    for (DrawnBox box : annotation.boxes) {
      if (!seen.add(box)) {
        notes.add(ImportNote.BOXES_REPEATED, name);
        continue;
      }
      BoundingBox whole = box.kind() == DrawnBox.Kind.STRETCHED ? stated : frame;
      BoundingBox fractions = box.bounds().mapped(whole, BoundingBox.WHOLE);
      BoundingBox upright =
          asStored ? ExifOrientation.upright(fractions, picture.orientation()) : fractions;
      inside(box, upright, picture, name).ifPresent(boxes::add);
    }
    if (boxes.stream().allMatch(DrawnBox::isCrowd)) {
      // As a picture without objects, it would teach the model to overlook them.
      throw new UnreadablePictureException(ImportNote.FAULT_NO_USABLE_BOX);
    }
    return boxes;
  }

  /** Some tools ignore how the camera was held. That shows only if the picture is on its side. */
  private boolean isDrawnAsStored(Annotation annotation, UprightSize picture, String name)
      throws UnreadablePictureException {
    boolean swapped =
        annotation.hasSize()
            ? annotation.hasSwappedSize(picture) && !(annotation.upright && picture.isSideways())
            : annotation.sideOf(picture) < 0;
    if (swapped && picture.isSideways()) {
      notes.add(ImportNote.BOXES_TURNED, name);
      return true;
    }
    if (swapped && annotation.width == picture.height() && annotation.height == picture.width()) {
      throw new UnreadablePictureException(ImportNote.FAULT_SIDES_SWAPPED);
    }
    if (picture.orientation() != ExifOrientation.UPRIGHT) {
      notes.add(ImportNote.BOXES_TAKEN_AS_UPRIGHT, name);
    }
    return false;
  }

  private Optional<DrawnBox> inside(
      DrawnBox box, BoundingBox upright, UprightSize picture, String name) {
    BoundingBox clipped = upright.clippedTo(BoundingBox.WHOLE);
    if (!(clipped.area() > 0)) {
      notes.add(
          upright.area() > 0 ? ImportNote.BOXES_OUTSIDE : ImportNote.BOXES_WITHOUT_AREA, name);
      return Optional.empty();
    }
    if (box.isCrowd()) {
      notes.add(ImportNote.CROWDS_IGNORED, name);
    } else if (picture.clips(upright)) {
      notes.add(ImportNote.BOXES_CLIPPED, name);
    }
    return Optional.of(new DrawnBox(box.name(), clipped, null, box.kind()));
  }
}
