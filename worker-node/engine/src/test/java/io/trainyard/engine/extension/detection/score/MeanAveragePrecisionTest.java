package io.trainyard.engine.extension.detection.score;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.detection.BoundingBox;
import io.trainyard.contract.internal.label.ClassBox;
import io.trainyard.contract.internal.label.PictureBoxes;
import io.trainyard.engine.targets.HeldOutPrediction;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MeanAveragePrecisionTest {
  /**
   * The values are those of COCOeval. The second case has over 100 boxes of a class in a picture.
   */
  @ParameterizedTest
  @CsvSource({
    "3, 5, 4, 32, 4, 0.627750275, 0.263884305",
    "8, 2, 200, 32, 3, 0.498660320, 0.167063357",
    "21, 3, 10, 32, 22, 0.524793259, 0.171243435",
    "29, 3, 6, 128, 30, 0.562747499, 0.393567759"
  })
  void equalsPycocotools(
      int seed, int classes, int mostObjects, int grid, int count, double map50, double map50to95) {
    List<HeldOutPrediction> pictures =
        new SimulatedDetector(new Random(seed), classes, mostObjects, grid).pictures(count);
    MeanAveragePrecision map = new MeanAveragePrecision(classes);

    pictures.forEach(picture ->
        map.add(PictureBoxes.ofLabel(picture.label()), ClassBox.ofOutputs(picture.outputs())));

    assertThat(map.map50()).isCloseTo(map50, within(1e-8));
    assertThat(
            MeanAveragePrecision.map50to95(
                pictures.stream().map(MatchedPicture::of).toList(), classes))
        .isCloseTo(map50to95, within(1e-8));
  }

  @ParameterizedTest
  @CsvSource({"8, 2, 200, 3, 0.652514002, 0.252341248", "21, 3, 10, 22, 0.611165669, 0.210737274"})
  void ignoresBoxesInCrowdsAsPycocotoolsDoes(
      int seed, int classes, int mostObjects, int count, double map50, double map50to95) {
    List<MatchedPicture> pictures =
        new SimulatedDetector(new Random(seed), classes, mostObjects, 32)
            .pictures(count).stream()
                .map(picture ->
                    MatchedPicture.of(
                        SimulatedDetector.withCrowds(PictureBoxes.ofLabel(picture.label())),
                        ClassBox.ofOutputs(picture.outputs())))
                .toList();

    assertThat(MeanAveragePrecision.of(pictures, classes)).isCloseTo(map50, within(1e-8));
    assertThat(MeanAveragePrecision.map50to95(pictures, classes))
        .isCloseTo(map50to95, within(1e-8));
  }

  @Test
  void onlyABoxOfAnotherClassIsAFalsePositiveInAStoredCrowd() {
    BoundingBox part = new BoundingBox(0.1, 0.1, 0.2, 0.2);
    double[] stored =
        new PictureBoxes(
                BoundingBox.WHOLE, List.of(), List.of(new ClassBox(0, 1, BoundingBox.WHOLE)))
            .toLabel(PictureBoxes.valuesFor(2));

    MatchedPicture picture =
        MatchedPicture.of(
            PictureBoxes.ofLabel(stored),
            List.of(new ClassBox(0, 0.9, part), new ClassBox(1, 0.8, part)));

    assertThat(picture.objects()).isZero();
    assertThat(picture.matches()).extracting(match -> match.box().classIndex()).containsExactly(1);
  }

  @Test
  void boxesAreClippedToThePictureAndDroppedInItsPadding() {
    BoundingBox picture = new BoundingBox(0, 0.4, 1, 0.6);
    MeanAveragePrecision map = new MeanAveragePrecision(1);

    map.add(
        new PictureBoxes(picture, List.of(new ClassBox(0, 1, picture)), List.of()),
        List.of(
            new ClassBox(0, 0.9, new BoundingBox(0, 0, 1, 0.3)),
            new ClassBox(0, 0.5, BoundingBox.WHOLE)));

    assertThat(map.map50()).isEqualTo(1);
  }

  @Test
  void isZeroWithoutObjects() {
    MeanAveragePrecision map = new MeanAveragePrecision(1);

    map.add(
        new PictureBoxes(BoundingBox.WHOLE, List.of(), List.of()),
        List.of(new ClassBox(0, 0.5, BoundingBox.WHOLE)));

    assertThat(map.map50()).isZero();
  }
}
