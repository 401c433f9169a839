package io.trainyard.data.extension.detection.annotation;

import io.trainyard.contract.detection.BoundingBox;
import io.trainyard.data.folder.BoxForm;
import java.awt.geom.AffineTransform;
import java.awt.geom.Rectangle2D;
import java.util.DoubleSummaryStatistics;
import java.util.stream.DoubleStream;
import org.apache.commons.lang3.math.NumberUtils;
import org.jspecify.annotations.Nullable;

/**
 * A box as an annotation has it, in the unit of its file. Its numbers may be NaN.
 *
 * @param name its class; empty if the file names none
 * @param numbers four, in the order of the file
 * @param form what the file says that they stand for; null for the corners around another shape
 */
record DrawnBox(String name, BoundingBox numbers, @Nullable BoxForm form, Kind kind) {
  enum Kind {
    OBJECT,
    /** It surrounds many objects, as in COCO. */
    CROWD,
    /** Label Studio stretches polygons to the size in the annotation, even if that is unturned. */
    STRETCHED
  }

  static DrawnBox ofObject(String name, BoundingBox bounds) {
    return new DrawnBox(name, bounds, null, Kind.OBJECT);
  }

  /** Takes the first four numbers; with fewer, the box is unreadable. */
  static DrawnBox of(String name, BoxForm form, double... n) {
    return n.length < 4
        ? DrawnBox.ofObject(name, new BoundingBox(Double.NaN, 0, 0, 0))
        : new DrawnBox(name, new BoundingBox(n[0], n[1], n[2], n[3]), form, Kind.OBJECT);
  }

  boolean isCrowd() {
    return kind == Kind.CROWD;
  }

  DoubleStream values() {
    return DoubleStream.of(numbers.xmin(), numbers.ymin(), numbers.xmax(), numbers.ymax());
  }

  BoundingBox bounds() {
    return form == null ? numbers : form.of(values().toArray());
  }

  DrawnBox with(String otherName, Kind otherKind) {
    return new DrawnBox(otherName, numbers, form, otherKind);
  }

  DrawnBox readAs(BoxForm other) {
    return form == null ? this : new DrawnBox(name, numbers, other, kind);
  }

  DrawnBox mixedWith(DrawnBox other, BoxForm as) {
    return of(name, as, numbers.xmin(), numbers.ymin(), other.numbers.xmax(), other.numbers.ymax());
  }

  /** Returns the box around this one after it is turned about its centre, as CVAT does. */
  DrawnBox turned(double degrees) {
    BoundingBox box = bounds();
    BoundingBox around =
        aroundTurned(box, degrees, box.xmin() + box.width() / 2, box.ymin() + box.height() / 2);
    return around.equals(box) ? this : new DrawnBox(name, around, null, kind);
  }

  /** Returns NaN for a text that is no number. Some tools write a decimal comma. */
  static double number(@Nullable String text) {
    return text == null ? Double.NaN : NumberUtils.toDouble(text.replace(',', '.'), Double.NaN);
  }

  /** Returns the box around a polygon, whose numbers are x and y in turn. */
  static BoundingBox around(double[] polygon) {
    DoubleSummaryStatistics x = new DoubleSummaryStatistics();
    DoubleSummaryStatistics y = new DoubleSummaryStatistics();
    for (int i = 0; i < polygon.length; i++) {
      (i % 2 == 0 ? x : y).accept(polygon[i]);
    }
    return new BoundingBox(x.getMin(), y.getMin(), x.getMax(), y.getMax());
  }

  /** Returns the box around one that is turned clockwise about a point; NaN does not turn it. */
  static BoundingBox aroundTurned(BoundingBox box, double degrees, double x, double y) {
    if (degrees == 0 || Double.isNaN(degrees)) {
      return box;
    }
    Rectangle2D turned =
        AffineTransform.getRotateInstance(Math.toRadians(degrees), x, y)
            .createTransformedShape(
                new Rectangle2D.Double(box.xmin(), box.ymin(), box.width(), box.height()))
            .getBounds2D();
    return new BoundingBox(turned.getMinX(), turned.getMinY(), turned.getMaxX(), turned.getMaxY());
  }
}
