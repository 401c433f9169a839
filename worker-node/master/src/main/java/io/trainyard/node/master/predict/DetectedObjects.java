package io.trainyard.node.master.predict;

import io.trainyard.contract.detection.BoundingBox;
import io.trainyard.contract.detection.ObjectBox;
import io.trainyard.contract.detection.PredictedObjects;
import io.trainyard.contract.internal.label.ClassBox;
import io.trainyard.contract.model.PictureUse;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.picture.PaddedPicture;
import io.trainyard.engine.extension.detection.score.BoxThreshold;
import io.trainyard.engine.model.ModelProvenance;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Turns the outputs of a detector into boxes in the picture that it was asked about. */
final class DetectedObjects {
  private static final double STEPS_PER_PIXEL = 10;

  private DetectedObjects() {}

  /**
   * @param picture null if the request had the numbers of an item, which then is the picture
   * @param threshold null for the model's own
   */
  static PredictedObjects of(
      ModelProvenance model,
      float[] outputs,
      @Nullable PictureUse picture,
      @Nullable Double threshold) {
    ItemShape item = new ItemShape(model.itemShape());
    int width = picture == null ? item.length(1) : picture.width();
    int height = picture == null ? item.length(0) : picture.height();
    BoundingBox place = PaddedPicture.placeOf(width, height, item);
    BoundingBox pixels = new BoundingBox(0, 0, width, height);
    List<ObjectBox> boxes =
        ClassBox.inside(place, ClassBox.ofOutputs(outputs)).stream()
            .map(box -> box.with(rounded(box.bounds().mapped(place, pixels))))
            .filter(box -> box.bounds().area() > 0)
            .map(box ->
                ObjectBox.of(model.labels().get(box.classIndex()), box.probability(), box.bounds()))
            .toList();
    double own = BoxThreshold.of(model.calibration());
    return new PredictedObjects(boxes, PredictedObjects.MIN_THRESHOLD, own)
        .atThreshold(threshold == null ? own : threshold);
  }

  private static BoundingBox rounded(BoundingBox box) {
    return new BoundingBox(
        rounded(box.xmin()), rounded(box.ymin()), rounded(box.xmax()), rounded(box.ymax()));
  }

  private static double rounded(double pixels) {
    return Math.round(pixels * STEPS_PER_PIXEL) / STEPS_PER_PIXEL;
  }
}
