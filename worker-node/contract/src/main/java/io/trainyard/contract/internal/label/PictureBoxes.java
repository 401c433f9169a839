package io.trainyard.contract.internal.label;

import io.trainyard.contract.detection.BoundingBox;
import java.nio.DoubleBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;

/**
 * The label of a picture with boxes, in fractions of the item's width and height. Its stored values
 * are the four of the picture, then five for each box: its class plus 1, xmin, ymin, xmax and ymax.
 * Crowds follow with that number negated. Zeros fill the rest.
 *
 * @param picture the part of the item that is not padding
 * @param crowds areas with many objects of a class that have no boxes of their own
 */
public record PictureBoxes(BoundingBox picture, List<ClassBox> boxes, List<ClassBox> crowds) {
  private static final int PICTURE_VALUES = 4;
  private static final int BOX_VALUES = 5;

  public PictureBoxes {
    boxes = List.copyOf(boxes);
    crowds = List.copyOf(crowds);
  }

  /** Returns how many values each label has, if no picture of the dataset has more boxes. */
  public static int valuesFor(int mostBoxes) {
    return PICTURE_VALUES + BOX_VALUES * mostBoxes;
  }

  public static PictureBoxes ofLabel(double[] label) {
    List<ClassBox> boxes = new ArrayList<>();
    List<ClassBox> crowds = new ArrayList<>();
    for (int at = PICTURE_VALUES;
        at + BOX_VALUES <= label.length && label[at] != 0;
        at += BOX_VALUES) {
      (label[at] > 0 ? boxes : crowds)
          .add(new ClassBox((int) Math.abs(label[at]) - 1, 1, boundsAt(label, at + 1)));
    }
    return new PictureBoxes(boundsAt(label, 0), boxes, crowds);
  }

  /** Returns the values of this label, see {@link #valuesFor}. */
  public double[] toLabel(int values) {
    DoubleBuffer label = put(DoubleBuffer.allocate(values), picture);
    boxes.forEach(box -> put(label.put(box.classIndex() + 1), box.bounds()));
    crowds.forEach(box -> put(label.put(-box.classIndex() - 1), box.bounds()));
    return label.array();
  }

  /** Gives the classes other indices, and drops the boxes of those that get -1. */
  public PictureBoxes renumbered(IntUnaryOperator index) {
    return new PictureBoxes(
        picture, ClassBox.renumbered(boxes, index), ClassBox.renumbered(crowds, index));
  }

  private static BoundingBox boundsAt(double[] label, int at) {
    return new BoundingBox(label[at], label[at + 1], label[at + 2], label[at + 3]);
  }

  private static DoubleBuffer put(DoubleBuffer label, BoundingBox bounds) {
    return label.put(bounds.xmin()).put(bounds.ymin()).put(bounds.xmax()).put(bounds.ymax());
  }
}
