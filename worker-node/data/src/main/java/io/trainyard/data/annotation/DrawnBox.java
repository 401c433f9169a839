package io.trainyard.data.annotation;

import io.trainyard.contract.detection.BoundingBox;
import java.awt.geom.AffineTransform;
import java.awt.geom.Rectangle2D;
import java.util.DoubleSummaryStatistics;
import org.apache.commons.lang3.math.NumberUtils;
import org.jspecify.annotations.Nullable;

/**
 * A box as an annotation has it, in the unit of its file. Its numbers may be NaN.
 *
 * @param name its class; empty if the file names none
 * @param crowd whether it surrounds many objects, as in COCO
 */
record DrawnBox(String name, BoundingBox bounds, boolean crowd) {
  DrawnBox(String name, BoundingBox bounds) {
    this(name, bounds, false);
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
