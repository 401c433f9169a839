package io.trainyard.engine.extension.detection;

import io.trainyard.contract.detection.BoundingBox;
import io.trainyard.contract.internal.label.ClassBox;
import io.trainyard.contract.internal.label.PictureBoxes;
import java.util.Arrays;
import java.util.List;

/**
 * Decides which places learn which box: those in an ellipse around its centre. Where ellipses
 * overlap, the nearer and smaller box wins. The targets have the layout of the outputs, with the
 * weight of a place in the position of its class, and 0 elsewhere.
 */
final class BoxAssignment {
  /** The ellipse's radii, as fractions of the box's width and height. */
  private static final double RADIUS = 0.3;

  /** An ellipse with this radius contains a place wherever it lies. */
  private static final double MIN_RADIUS = 0.75;

  /** The places of a box with so many have the weight 1. */
  static final int USUAL_PLACES = 6;

  private final BoxGrid grid;
  private final List<ClassBox> boxes;
  private final int[] owners;
  private final double[] nearest;

  BoxAssignment(BoxGrid grid, double[] label) {
    this.grid = grid;
    this.boxes =
        PictureBoxes.ofLabel(label).boxes().stream()
            .map(box -> box.with(box.bounds().mapped(BoundingBox.WHOLE, grid.frame())))
            .toList();
    this.owners = new int[grid.places()];
    this.nearest = new double[grid.places()];
    Arrays.fill(owners, -1);
    Arrays.fill(nearest, Double.MAX_VALUE);
    for (int box = 0; box < boxes.size(); box++) {
      claimPlaces(box, boxes.get(box).bounds());
    }
  }

  private void claimPlaces(int box, BoundingBox bounds) {
    double x = (bounds.xmin() + bounds.xmax()) / 2;
    double y = (bounds.ymin() + bounds.ymax()) / 2;
    double radiusX = Math.max(MIN_RADIUS, RADIUS * bounds.width());
    double radiusY = Math.max(MIN_RADIUS, RADIUS * bounds.height());
    BoundingBox around =
        new BoundingBox(x - radiusX, y - radiusY, x + radiusX, y + radiusY).clippedTo(grid.frame());
    for (int row = (int) around.ymin(); row < around.ymax(); row++) {
      for (int column = (int) around.xmin(); column < around.xmax(); column++) {
        int place = grid.placeAt(row, column);
        double right = column + 0.5 - x;
        double down = row + 0.5 - y;
        double distance = Math.hypot(right, down) * Math.sqrt(radiusX * radiusY);
        if (Math.hypot(right / radiusX, down / radiusY) <= 1 && distance < nearest[place]) {
          nearest[place] = distance;
          owners[place] = box;
        }
      }
    }
  }

  double totalWeight() {
    return Arrays.stream(counts()).mapToDouble(count -> Math.sqrt(USUAL_PLACES * count)).sum();
  }

  private int[] counts() {
    int[] counts = new int[boxes.size()];
    for (int box : owners) {
      if (box >= 0) {
        counts[box]++;
      }
    }
    return counts;
  }

  /** The weights keep a large object from drowning out the small ones with its many places. */
  void writeTo(float[] targets, int offset) {
    int[] counts = counts();
    Arrays.fill(targets, offset, offset + grid.outputSize(), 0);
    for (int place = 0; place < owners.length; place++) {
      if (owners[place] >= 0) {
        ClassBox box = boxes.get(owners[place]);
        targets[offset + box.classIndex() * grid.places() + place] =
            (float) Math.sqrt((double) USUAL_PLACES / counts[owners[place]]);
        writeDistances(box.bounds(), place, targets, offset);
      }
    }
  }

  private void writeDistances(BoundingBox box, int place, float[] targets, int offset) {
    double x = grid.x(place);
    double y = grid.y(place);
    double[] distances = {x - box.xmin(), y - box.ymin(), box.xmax() - x, box.ymax() - y};
    for (int side = 0; side < BoxGrid.SIDES; side++) {
      targets[offset + grid.distance(side, place)] = (float) distances[side];
    }
  }
}
