package io.trainyard.engine.extension.detection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.detection.BoundingBox;
import io.trainyard.contract.internal.label.ClassBox;
import io.trainyard.contract.internal.label.PictureBoxes;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.data.item.Batch;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DetectionTargetTest {
  private static final DetectionTarget TARGET = new DetectionTarget(new BoxGrid(3, 5, 7));
  private static final ClassBox LARGE = new ClassBox(2, 1, new BoundingBox(0.1, 0.2, 0.7, 0.9));
  private static final ClassBox SMALL = new ClassBox(0, 1, new BoundingBox(0.8, 0.1, 0.9, 0.25));
  private static final ClassBox IN_LARGE = new ClassBox(2, 1, new BoundingBox(0.3, 0.4, 0.45, 0.6));

  private static Batch pictureWith(ClassBox... boxes) {
    Batch batch = new Batch(1, new int[0]);
    batch.add(new float[0]);
    batch.setOnlyLabel(
        new PictureBoxes(BoundingBox.WHOLE, List.of(boxes), List.of())
            .toLabel(PictureBoxes.valuesFor(4)));
    return batch;
  }

  @Test
  void outputsThatEqualTheTargetsDecodeToEachBoxOnce() {
    Batch picture = pictureWith(LARGE, SMALL, IN_LARGE);
    float[] outputs = new float[TARGET.outputSize()];
    TARGET.encodeTargets(picture, outputs);
    for (int i = 0; i < TARGET.grid().distance(0, 0); i++) {
      outputs[i] = Math.signum(outputs[i]);
    }

    List<ClassBox> found = ClassBox.ofOutputs(TARGET.prediction(outputs, 0));

    assertThat(found).hasSize(3);
    for (ClassBox box : List.of(LARGE, SMALL, IN_LARGE)) {
      assertThat(found)
          .anyMatch(own ->
              own.classIndex() == box.classIndex() && own.bounds().iou(box.bounds()) > 0.9999);
    }
    assertThat(TARGET.score(picture, outputs)).isEqualTo(ScoreMetric.MAP50.of(1));
    assertThat(TARGET.lossAndGradient(picture, 0, 1, outputs)).isCloseTo(0, within(1e-5));
  }

  @Test
  void evenABoxBetweenThePlacesGetsOne() {
    float[] targets = new float[TARGET.outputSize()];
    TARGET.encodeTargets(
        pictureWith(new ClassBox(1, 1, new BoundingBox(0.499, 0.499, 0.501, 0.501))), targets);

    assertThat(
            IntStream.range(0, TARGET.grid().places())
                .filter(place -> targets[TARGET.grid().places() + place] > 0))
        .isNotEmpty();
  }

  /**
   * The IoU that a probability learns counts as a constant, so the distances are checked where the
   * focal loss is flat.
   */
  @Test
  void theGradientIsTheSlopeOfTheLoss() {
    Batch picture = pictureWith(LARGE, SMALL);
    BoxGrid grid = TARGET.grid();
    float[] targets = new float[TARGET.outputSize()];
    TARGET.encodeTargets(picture, targets);
    SplittableRandom random = new SplittableRandom(1);
    float[] logits = new float[TARGET.outputSize()];
    for (int i = 0; i < logits.length; i++) {
      logits[i] =
          (float) (i < grid.distance(0, 0) ? random.nextDouble(2, 6) : random.nextDouble(-1, 1));
    }
    assertSlopes(picture, logits, 0, grid.distance(0, 0));

    float[] outputs = logits.clone();
    TARGET.activate(outputs, 0);
    for (int i = 0; i < grid.distance(0, 0); i++) {
      if (targets[i] > 0) {
        double iou =
            grid.boxOf(outputs, 0, i % grid.places())
                .iou(grid.boxOf(targets, 0, i % grid.places()));
        logits[i] = (float) Math.log(iou / (1 - iou)) - BoxGrid.LOGIT_OFFSET;
      }
    }
    assertSlopes(picture, logits, grid.distance(0, 0), logits.length);
  }

  private static void assertSlopes(Batch picture, float[] logits, int from, int to) {
    float[] gradient = logits.clone();
    loss(picture, gradient);
    float step = 1e-3f;
    for (int i = from; i < to; i++) {
      float[] above = logits.clone();
      float[] below = logits.clone();
      above[i] += step;
      below[i] -= step;
      assertThat((loss(picture, above) - loss(picture, below)) / (2 * step))
          .isCloseTo(gradient[i], within(1e-4));
    }
  }

  private static double loss(Batch picture, float[] logits) {
    TARGET.activate(logits, 0);
    return TARGET.lossAndGradient(picture, 0, 1, logits);
  }

  @Test
  void aPictureWithoutObjectsOnlyLowersTheProbabilities() {
    float[] gradient = new float[TARGET.outputSize()];
    loss(pictureWith(), gradient);

    int distances = TARGET.grid().distance(0, 0);
    assertThat(IntStream.range(0, distances)).allMatch(i -> gradient[i] > 0);
    assertThat(Arrays.copyOfRange(gradient, distances, gradient.length)).containsOnly(0f);
  }

  @Test
  void aDivergedNetworkFindsNothing() {
    float[] outputs = new float[TARGET.outputSize()];
    Arrays.fill(outputs, Float.NaN);

    assertThat(TARGET.prediction(outputs, 0)).isEmpty();
    assertThat(TARGET.lossAndGradient(pictureWith(LARGE), 0, 1, outputs)).isNaN();
  }
}
