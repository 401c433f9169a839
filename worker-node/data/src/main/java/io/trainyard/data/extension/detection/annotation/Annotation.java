package io.trainyard.data.extension.detection.annotation;

import io.trainyard.contract.dataset.DatasetFault;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.detection.BoundingBox;
import io.trainyard.data.archive.ArchivePath;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.DoubleStream;

/** What one file says about one picture. Its reader adds the boxes. */
public final class Annotation {

  final ArchivePath file;
  final ArchivePath picture;
  final List<DrawnBox> boxes = new ArrayList<>();

  /** The path that the file has for the picture. */
  final ArchivePath written;

  /** How well the file fits the picture, in case another file has it too. */
  final int fit;

  /** The size of the picture that the boxes were drawn on; NaN or 0 if the file does not say. */
  double width = Double.NaN;

  double height = Double.NaN;

  /** Whether the file has fractions of the picture's size. */
  boolean fractions;

  /** Whether the file leaves open if x and y are a corner or the centre. */
  boolean vague;

  /** Whether its tool shows photos upright, whatever size it writes. */
  boolean upright;

  /** The classes of shapes without a box, such as points. */
  final Set<String> marks = new LinkedHashSet<>();

  /** Why the picture is left out. Otherwise, an object would be learned as background. */
  Optional<DatasetFault> fault = Optional.empty();

  Annotation(ArchivePath file, ArchivePath picture, ArchivePath written, int fit) {
    this.picture = picture;
    this.file = file;
    this.written = written;
    this.fit = fit;
  }

  Annotation sized(double pictureWidth, double pictureHeight) {
    width = pictureWidth;
    height = pictureHeight;
    return this;
  }

  void fail(DatasetFault why) {
    fault = fault.or(() -> Optional.of(why));
  }

  void lose(String className) {
    String shown = CountedNotes.shown(picture.file());
    String why = ImportNote.FAULT_OBJECT_WITHOUT_BOX.sentence(CountedNotes.shown(className), shown);
    fail(DatasetFault.ofFile(file.toString(), why));
  }

  List<String> classes() {
    return boxes.stream().map(DrawnBox::name).distinct().toList();
  }

  boolean hasSize() {
    return width > 1 && height > 1;
  }

  /** Returns the whole picture in the unit of the boxes. */
  BoundingBox frame(UprightSize size) {
    if (fractions) {
      return BoundingBox.WHOLE;
    }
    return hasSize() ? new BoundingBox(0, 0, width, height) : size.pixels();
  }

  /** Returns whether the file has a wide size for a tall picture, or the reverse. */
  boolean hasSwappedSize(UprightSize size) {
    return hasSize() && (width - height) * (size.width() - size.height()) < 0;
  }

  /**
   * Returns 1 if the boxes fit only the upright picture, -1 if only that on its side, or else 0.
   */
  int sideOf(UprightSize size) {
    BoundingBox frame = frame(size);
    double right = frame.xmax() + UprightSize.TOLERATED_PIXELS;
    double bottom = frame.ymax() + UprightSize.TOLERATED_PIXELS;
    int side = Boolean.compare(fitsInto(right, bottom), fitsInto(bottom, right));
    return hasSwappedSize(size) ? -side : side;
  }

  boolean fitsInto(double right, double bottom) {
    return boxes.stream()
        .noneMatch(box -> box.bounds().xmax() > right || box.bounds().ymax() > bottom);
  }

  /** Returns for each box the root of its area, as a share of the longer side of its picture. */
  public DoubleStream objectSizes(UprightSize picture) {
    double whole = frame(picture).area();
    double proportions =
        (double) Math.min(picture.width(), picture.height())
            / Math.max(picture.width(), picture.height());
    return boxes.stream()
        .mapToDouble(box -> Math.sqrt(box.bounds().area() / whole * proportions))
        .filter(size -> size > 0);
  }
}
