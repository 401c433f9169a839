package io.trainyard.contract.internal.label;

import io.trainyard.contract.detection.BoundingBox;
import java.nio.FloatBuffer;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * A labelled or predicted object, in fractions of the item's width and height.
 *
 * @param probability 1 for a label
 */
public record ClassBox(int classIndex, double probability, BoundingBox bounds) {
  /** In the outputs of a model, a box is its class, its probability, xmin, ymin, xmax and ymax. */
  public static final int OUTPUT_VALUES = 6;

  /** Reads the outputs of a model for one item. */
  public static List<ClassBox> ofOutputs(float[] outputs) {
    return IntStream.iterate(0, at -> at < outputs.length, at -> at + OUTPUT_VALUES)
        .mapToObj(at ->
            new ClassBox(
                (int) outputs[at],
                outputs[at + 1],
                new BoundingBox(
                    outputs[at + 2], outputs[at + 3], outputs[at + 4], outputs[at + 5])))
        .toList();
  }

  public static float[] toOutputs(List<ClassBox> boxes) {
    FloatBuffer outputs = FloatBuffer.allocate(OUTPUT_VALUES * boxes.size());
    for (ClassBox box : boxes) {
      outputs.put(box.classIndex).put((float) box.probability);
      outputs.put((float) box.bounds.xmin()).put((float) box.bounds.ymin());
      outputs.put((float) box.bounds.xmax()).put((float) box.bounds.ymax());
    }
    return outputs.array();
  }

  /**
   * Returns the parts of the boxes inside a picture, without those that lie in the padding around
   * it.
   */
  public static List<ClassBox> inside(BoundingBox picture, List<ClassBox> boxes) {
    return boxes.stream()
        .map(box -> box.with(box.bounds.clippedTo(picture)))
        .filter(box -> box.bounds.area() > 0)
        .toList();
  }

  /** Gives the classes other indices, and drops the boxes of those that get -1. */
  public static List<ClassBox> renumbered(List<ClassBox> boxes, IntUnaryOperator index) {
    return boxes.stream()
        .map(box -> new ClassBox(index.applyAsInt(box.classIndex), box.probability, box.bounds))
        .filter(box -> box.classIndex >= 0)
        .toList();
  }

  public ClassBox with(BoundingBox other) {
    return new ClassBox(classIndex, probability, other);
  }
}
