package io.trainyard.engine.extension.detection;

import io.trainyard.contract.detection.BoundingBox;

/**
 * The loss of one picture: the quality focal loss (Li et al., 2020), with which a probability
 * learns the IoU of its box, and the GIoU loss (Rezatofighi et al., 2019) of the boxes. It is
 * divided by the weight of the places that have an object.
 */
final class DetectionLoss {
  private static final double GIOU_WEIGHT = 2;
  private static final double MIN_PROBABILITY = 1e-7;

  private final BoxGrid grid;
  private final float[] targets;
  private final float[] outputs;
  private final double scale;

  private DetectionLoss(BoxGrid grid, float[] targets, float[] outputs, double meanWeight) {
    this.grid = grid;
    this.targets = targets;
    this.outputs = outputs;
    this.scale = 1 / Math.max(BoxAssignment.USUAL_PLACES, meanWeight);
  }

  /**
   * Returns the loss, and replaces the activated outputs with its gradient with respect to the
   * logits.
   */
  static double withGradient(BoxGrid grid, float[] targets, float[] outputs, double meanWeight) {
    DetectionLoss picture = new DetectionLoss(grid, targets, outputs, meanWeight);
    double loss = 0;
    for (int place = 0; place < grid.places(); place++) {
      loss += picture.ofPlace(place);
    }
    return loss;
  }

  private double ofPlace(int place) {
    double loss = 0;
    double objectWeight = 0;
    for (int at = place; at < grid.distance(0, 0); at += grid.places()) {
      objectWeight += targets[at];
      loss +=
          targets[at] == 0
              ? focal(at, 0, scale)
              : focal(
                  at,
                  grid.boxOf(outputs, 0, place).iou(grid.boxOf(targets, 0, place)),
                  scale * targets[at]);
    }
    if (objectWeight > 0) {
      return loss + giou(place, GIOU_WEIGHT * scale * objectWeight);
    }
    for (int side = 0; side < BoxGrid.SIDES; side++) {
      outputs[grid.distance(side, place)] = 0;
    }
    return loss;
  }

  private double focal(int at, double quality, double weight) {
    double probability = outputs[at];
    double error = probability - quality;
    double crossEntropy = -(1 - quality) * Math.log(Math.max(MIN_PROBABILITY, 1 - probability));
    if (quality > 0) {
      crossEntropy -= quality * Math.log(Math.max(MIN_PROBABILITY, probability));
    }
    outputs[at] =
        (float)
            (weight * error * (error * error + 2 * crossEntropy * probability * (1 - probability)));
    return weight * error * error * crossEntropy;
  }

  /** The loss is 2 - shared / union - union / hull. */
  private double giou(int place, double weight) {
    BoundingBox own = grid.boxOf(outputs, 0, place);
    BoundingBox wanted = grid.boxOf(targets, 0, place);
    BoundingBox shared = own.clippedTo(wanted);
    BoundingBox hull =
        new BoundingBox(
            Math.min(own.xmin(), wanted.xmin()),
            Math.min(own.ymin(), wanted.ymin()),
            Math.max(own.xmax(), wanted.xmax()),
            Math.max(own.ymax(), wanted.ymax()));
    double union = own.area() + wanted.area() - shared.area();
    for (int side = 0; side < BoxGrid.SIDES; side++) {
      int at = grid.distance(side, place);
      boolean inside = outputs[at] < targets[at];
      double ofShared = inside && shared.area() > 0 ? length(shared, side) : 0;
      double ofUnion = length(own, side) - ofShared;
      double ofHull = inside ? 0 : length(hull, side);
      double ofLoss =
          -(ofShared - shared.area() * ofUnion / union) / union
              - (ofUnion - union * ofHull / hull.area()) / hull.area();
      outputs[at] = (float) (weight * ofLoss * outputs[at]);
    }
    return weight * (2 - shared.area() / union - union / hull.area());
  }

  /** The length of a side is the derivative of the area with respect to its distance. */
  private static double length(BoundingBox box, int side) {
    return side % 2 == 0 ? box.height() : box.width();
  }
}
