package io.trainyard.engine.extension.detection.score;

import io.trainyard.contract.detection.BoundingBox;
import io.trainyard.contract.internal.label.ClassBox;
import io.trainyard.contract.internal.label.PictureBoxes;
import io.trainyard.data.item.Split;
import io.trainyard.engine.targets.HeldOutPrediction;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Makes pictures with objects, and noisy boxes for them. Coarse coordinates and probabilities give
 * many ties, and IoUs that equal a threshold.
 */
record SimulatedDetector(Random random, int classes, int mostObjects, int grid) {
  List<HeldOutPrediction> pictures(int count) {
    return IntStream.range(0, count).mapToObj(this::picture).toList();
  }

  /** Turns every third object into a crowd that reaches a little farther. */
  static PictureBoxes withCrowds(PictureBoxes label) {
    List<ClassBox> objects = new ArrayList<>();
    List<ClassBox> crowds = new ArrayList<>();
    for (ClassBox box : label.boxes()) {
      BoundingBox at = box.bounds();
      if ((objects.size() + crowds.size()) % 3 == 1) {
        crowds.add(box.with(new BoundingBox(at.xmin(), at.ymin(), at.xmax() + 0.125, at.ymax())));
      } else {
        objects.add(box);
      }
    }
    return new PictureBoxes(label.picture(), objects, crowds);
  }

  static HeldOutPrediction picture(
      Split split, int index, List<ClassBox> objects, List<ClassBox> boxes) {
    double[] label =
        new PictureBoxes(BoundingBox.WHOLE, objects, List.of())
            .toLabel(PictureBoxes.valuesFor(objects.size()));
    return HeldOutPrediction.of(split, index, label, ClassBox.toOutputs(boxes));
  }

  private HeldOutPrediction picture(int index) {
    List<ClassBox> objects =
        Stream.generate(() -> anywhere(classes - 1, 1))
            .limit(random.nextInt(mostObjects + 1))
            .toList();
    List<ClassBox> boxes = new ArrayList<>();
    for (ClassBox object : objects) {
      for (int copies = random.nextInt(4); copies > 0; copies--) {
        boxes.add(near(object));
      }
    }
    // The last class has only false positives.
    for (int invented = random.nextInt(mostObjects + 1); invented > 0; invented--) {
      boxes.add(anywhere(classes, random.nextInt(1, 12) / 16.0));
    }
    return picture(Split.TEST, index, objects, boxes);
  }

  private ClassBox anywhere(int firstClasses, double probability) {
    double x = steps(2, grid / 2);
    double y = steps(2, grid / 2);
    return new ClassBox(
        random.nextInt(firstClasses),
        probability,
        new BoundingBox(x, y, x + steps(3, grid / 3), y + steps(3, grid / 3)));
  }

  private ClassBox near(ClassBox object) {
    BoundingBox at = object.bounds();
    return new ClassBox(
        object.classIndex(),
        random.nextInt(4, 17) / 16.0,
        new BoundingBox(
            at.xmin() + steps(-1, 2),
            at.ymin() + steps(-1, 2),
            at.xmax() + steps(-1, 2),
            at.ymax() + steps(-1, 2)));
  }

  private double steps(int from, int to) {
    return (double) random.nextInt(from, to) / grid;
  }
}
