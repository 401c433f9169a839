package io.trainyard.data.annotation;

import io.trainyard.data.archive.ArchivePath;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.DoubleStream;

/** What one file says about one picture. Its reader adds the boxes. */
public final class Annotation {

  final ArchivePath file;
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

  Annotation(ArchivePath file, ArchivePath written, int fit) {
    this.file = file;
    this.written = written;
    this.fit = fit;
  }

  Annotation sized(double pictureWidth, double pictureHeight) {
    width = pictureWidth;
    height = pictureHeight;
    return this;
  }

  boolean hasSize() {
    return width > 1 && height > 1;
  }

  boolean fitsInto(double right, double bottom) {
    return boxes.stream()
        .noneMatch(box -> box.bounds().xmax() > right || box.bounds().ymax() > bottom);
  }

  /** Returns for each box the root of its area, as a share of the longer side of its picture. */
  public DoubleStream objectSizes(int pictureWidth, int pictureHeight) {
    double whole =
        fractions ? 1 : hasSize() ? width * height : (double) pictureWidth * pictureHeight;
    double proportions =
        (double) Math.min(pictureWidth, pictureHeight) / Math.max(pictureWidth, pictureHeight);
    return boxes.stream()
        .mapToDouble(box -> Math.sqrt(box.bounds().area() / whole * proportions))
        .filter(size -> size > 0);
  }
}
