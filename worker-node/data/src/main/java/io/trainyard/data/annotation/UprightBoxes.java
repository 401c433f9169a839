package io.trainyard.data.annotation;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.detection.BoundingBox;
import io.trainyard.contract.detection.PredictedObjects;
import io.trainyard.data.picture.file.ExifOrientation;
import io.trainyard.data.picture.file.UnreadablePictureException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Converts the boxes of annotations to fractions of their upright pictures, and notes what it
 * guesses and leaves out. Not thread-safe.
 */
final class UprightBoxes {
  /** Pascal VOC counts pixels from 1, and tools round. */
  private static final double TOLERATED_PIXELS = 2;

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
    BoundingBox frame = frame(annotation, asStored ? picture.swapped() : picture, name);
    List<DrawnBox> boxes = new ArrayList<>();
    for (DrawnBox box : annotation.boxes) {
      BoundingBox fractions = box.bounds().mapped(frame, BoundingBox.WHOLE);
      BoundingBox upright =
          asStored ? ExifOrientation.upright(fractions, picture.orientation()) : fractions;
      inside(box, upright, picture, name).ifPresent(boxes::add);
    }
    if (boxes.isEmpty()) {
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
            ? (annotation.width - annotation.height) * (picture.width() - picture.height()) < 0
            : !annotation.fractions
                && !fits(annotation, picture)
                && fits(annotation, picture.swapped());
    if (swapped && ExifOrientation.isSideways(picture.orientation())) {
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

  private static boolean fits(Annotation annotation, UprightSize picture) {
    return annotation.fitsInto(
        picture.width() + TOLERATED_PIXELS, picture.height() + TOLERATED_PIXELS);
  }

  /** Returns the whole picture in the unit of the annotation. */
  private BoundingBox frame(Annotation annotation, UprightSize picture, String name) {
    if (annotation.fractions) {
      return BoundingBox.WHOLE;
    }
    if (!annotation.hasSize()) {
      return new BoundingBox(0, 0, picture.width(), picture.height());
    }
    if (annotation.width != picture.width() || annotation.height != picture.height()) {
      notes.add(ImportNote.BOXES_SCALED, name);
    }
    return new BoundingBox(0, 0, annotation.width, annotation.height);
  }

  private Optional<DrawnBox> inside(
      DrawnBox box, BoundingBox upright, UprightSize picture, String name) {
    BoundingBox clipped = upright.clippedTo(BoundingBox.WHOLE);
    if (box.crowd() || !(clipped.area() > 0)) {
      ImportNote empty =
          upright.area() > 0 ? ImportNote.BOXES_OUTSIDE : ImportNote.BOXES_WITHOUT_AREA;
      notes.add(box.crowd() ? ImportNote.BOXES_OF_CROWDS : empty, name);
      return Optional.empty();
    }
    if ((upright.width() - clipped.width()) * picture.width() > TOLERATED_PIXELS
        || (upright.height() - clipped.height()) * picture.height() > TOLERATED_PIXELS) {
      notes.add(ImportNote.BOXES_CLIPPED, name);
    }
    return Optional.of(new DrawnBox(box.name(), clipped));
  }
}
