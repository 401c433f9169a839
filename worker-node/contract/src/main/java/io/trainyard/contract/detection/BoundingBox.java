package io.trainyard.contract.detection;

/** A rectangle with its origin at the top left. Its unit is pixels or fractions of a picture. */
public record BoundingBox(double xmin, double ymin, double xmax, double ymax) {
  /** A whole picture, in fractions. */
  public static final BoundingBox WHOLE = new BoundingBox(0, 0, 1, 1);

  public double width() {
    return Math.max(0, xmax - xmin);
  }

  public double height() {
    return Math.max(0, ymax - ymin);
  }

  public double area() {
    return width() * height();
  }

  /** Returns the part of this box inside the other one; it may have no area. */
  public BoundingBox clippedTo(BoundingBox other) {
    return new BoundingBox(
        Math.max(xmin, other.xmin),
        Math.max(ymin, other.ymin),
        Math.min(xmax, other.xmax),
        Math.min(ymax, other.ymax));
  }

  /** Returns the intersection over union (IoU), from 0 to 1. */
  public double iou(BoundingBox other) {
    double shared = clippedTo(other).area();
    return shared == 0 ? 0 : shared / (area() + other.area() - shared);
  }

  /**
   * Converts this box from one frame to another, so that {@code from} itself would become {@code
   * to}.
   */
  public BoundingBox mapped(BoundingBox from, BoundingBox to) {
    double x = to.width() / from.width();
    double y = to.height() / from.height();
    return new BoundingBox(
        to.xmin + (xmin - from.xmin) * x,
        to.ymin + (ymin - from.ymin) * y,
        to.xmin + (xmax - from.xmin) * x,
        to.ymin + (ymax - from.ymin) * y);
  }
}
