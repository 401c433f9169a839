package io.trainyard.contract.detection;

import io.trainyard.contract.internal.label.BoxSet;
import io.trainyard.contract.model.ClassProbability;
import java.util.Collections;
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

  /**
   * Returns the cells of {@link #COLUMNS} for each box, or one row of empty cells without boxes.
   */
  public List<List<String>> rows() {
    return boxes.isEmpty()
        ? List.of(Collections.nCopies(COLUMNS.size(), ""))
        : boxes.stream().map(PredictedObjects::cells).toList();
  }

  private static List<String> cells(ObjectBox box) {
    Double probability = box.probability();
    return List.of(
        box.label(),
        probability == null ? "" : new ClassProbability(0, box.label(), probability).shortText(),
        Double.toString(box.xmin()),
        Double.toString(box.ymin()),
        Double.toString(box.xmax()),
        Double.toString(box.ymax()));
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
