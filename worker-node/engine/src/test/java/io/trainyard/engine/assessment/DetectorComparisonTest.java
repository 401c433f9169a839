package io.trainyard.engine.assessment;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.detection.BoundingBox;
import io.trainyard.contract.internal.label.ClassBox;
import io.trainyard.contract.internal.label.PictureBoxes;
import io.trainyard.contract.score.Improvement;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.engine.extension.detection.score.DetectorComparison;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DetectorComparisonTest {
  private static final BoundingBox LEFT = new BoundingBox(0, 0, 0.25, 0.25);
  private static final BoundingBox RIGHT = new BoundingBox(0.5, 0.5, 1, 1);

  @Test
  void aLossThatComesFromCopyingTheEarlierAnswersIsNoProof() {
    List<ClassBox> left = List.of(new ClassBox(0, 0.9, LEFT));
    List<ClassBox> right = List.of(new ClassBox(0, 0.9, RIGHT));

    Improvement copied =
        compare(answers(30, at -> left, at -> right), answers(30, at -> right, at -> left));

    assertThat(copied.outcome()).isEqualTo(Improvement.WITHIN_NOISE);
    assertThat(copied.caveats()).containsExactly(Improvement.OWN_ANSWERS);
  }

  @Test
  void mergedClassesGiveTheEarlierModelNoFalsePositives() {
    List<ClassBox> objects = List.of(new ClassBox(0, 0.9, LEFT), new ClassBox(0, 0.5, RIGHT));
    List<ClassBox> twice =
        List.of(objects.get(0), new ClassBox(1, 0.8, LEFT), new ClassBox(1, 0.5, RIGHT));
    StoredPredictions later = answers(30, at -> objects, at -> objects);

    Improvement merged =
        new DetectorComparison(answers(30, at -> objects, at -> twice), later, at -> at, at -> 0, 1)
            .improvement("", List.of());

    assertThat(merged.before()).isEqualTo(ScoreMetric.ACCURACY.of(1));
  }

  @Test
  void equallyGoodDetectorsSeldomDifferOnFewPictures() {
    Random random = new Random(1);
    List<ClassBox> objects = List.of(new ClassBox(0, 1, LEFT), new ClassBox(1, 1, RIGHT));
    IntFunction<List<ClassBox>> guess =
        at ->
            objects.stream()
                .map(box ->
                    new ClassBox(
                        box.classIndex(),
                        random.nextDouble(),
                        random.nextDouble() < 0.7 ? box.bounds() : BoundingBox.WHOLE))
                .toList();

    long clear =
        Stream.generate(
                () -> compare(answers(10, at -> objects, guess), answers(10, at -> objects, guess)))
            .limit(200)
            .filter(found -> !found.outcome().equals(Improvement.WITHIN_NOISE))
            .count();

    assertThat(clear).isLessThanOrEqualTo(10);
  }

  private static Improvement compare(StoredPredictions before, StoredPredictions after) {
    return new DetectorComparison(before, after, at -> at, at -> at, 2).improvement("", List.of());
  }

  private static StoredPredictions answers(
      int pictures, IntFunction<List<ClassBox>> objects, IntFunction<List<ClassBox>> predicted) {
    return new StoredPredictions(
        ScoreMetric.MAP50,
        IntStream.range(0, pictures)
            .mapToObj(at -> entry(at, objects.apply(at), ClassBox.toOutputs(predicted.apply(at))))
            .toList());
  }

  private static StoredPredictions.Entry entry(int at, List<ClassBox> objects, float[] outputs) {
    double[] label =
        new PictureBoxes(BoundingBox.WHOLE, objects, List.of()).toLabel(PictureBoxes.valuesFor(2));
    return new StoredPredictions.Entry(
        at,
        at,
        Arrays.stream(label).boxed().toList(),
        IntStream.range(0, outputs.length).mapToObj(i -> (double) outputs[i]).toList(),
        null);
  }
}
