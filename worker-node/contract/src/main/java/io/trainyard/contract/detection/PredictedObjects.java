package io.trainyard.contract.detection;

import io.trainyard.contract.internal.label.BoxSet;
import java.util.List;

/**
 * The objects that a model finds in a picture.
 *
 * @param boxes those whose probability reaches the threshold, the most probable first
 * @param threshold that of the request, or else the model's
 * @param modelThreshold the one for which the verdict holds
 */
public record PredictedObjects(List<ObjectBox> boxes, double threshold, double modelThreshold) {
  /** No threshold gives boxes with a lower probability. */
  public static final double MIN_THRESHOLD = 0.01;

  /** The most objects that a picture can have, in a dataset or in an answer. */
  public static final int MAX_BOXES = 500;

  /** The columns of a row in CSV, after that of the file. */
  public static final List<String> COLUMNS =
      List.of("prediction", "probability", "xmin", "ymin", "xmax", "ymax");

  public PredictedObjects {
    boxes = List.copyOf(boxes);
  }

  /** Returns the answer for a higher threshold. */
  public PredictedObjects atThreshold(double higher) {
    return new PredictedObjects(
        boxes.stream()
            .filter(box -> box.probability() == null || box.probability() >= higher)
            .toList(),
        higher,
        modelThreshold);
  }

  /**
   * Returns a text such as "3 fish, 1 shark", with the most frequent class first; empty without
   * objects.
   */
  public String text() {
    return BoxSet.countsOf(boxes.stream().map(ObjectBox::label));
  }
}
