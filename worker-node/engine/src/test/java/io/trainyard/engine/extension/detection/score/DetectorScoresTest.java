package io.trainyard.engine.extension.detection.score;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.detection.BoundingBox;
import io.trainyard.contract.detection.ObjectBox;
import io.trainyard.contract.internal.label.ClassBox;
import io.trainyard.contract.score.AssessedItem;
import io.trainyard.contract.score.ClassFigures;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.data.item.Split;
import io.trainyard.engine.targets.HeldOutPrediction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class DetectorScoresTest {
  private static final List<String> NAMES = List.of("fish", "ray", "shark");
  private static final BoundingBox LARGE = new BoundingBox(0, 0, 0.5, 0.5);
  private static final BoundingBox OTHER = new BoundingBox(0.5, 0.5, 1, 1);
  private static final BoundingBox SMALL = new BoundingBox(0.7, 0.1, 0.72, 0.12);

  private final List<HeldOutPrediction> pictures = new ArrayList<>();

  @Test
  void theVerdictCountsTheBoxesFromTheThreshold() {
    add(80, List.of(fish(1, LARGE)), List.of(fish(0.9, LARGE)));
    add(14, List.of(fish(1, LARGE)), List.of(fish(0.3, LARGE)));
    add(6, List.of(fish(1, LARGE)), List.of(fish(0.8, OTHER)));

    Estimate estimate = estimate(1);

    assertThat(estimate.sentence())
        .matches(
            "Finds 80 of 100 held-out objects, with 6 false positives. The recall is 80 % \\(7\\d to 8\\d\\), and the precision is 93 %. The mAP50 is 92 % \\(8\\d to 9\\d\\), and the mAP50:95 is 92 %.");
    assertThat(estimate.withRare(null).withSums(null).score().metric())
        .isEqualTo(ScoreMetric.MAP50);
    assertThat(estimate).isEqualTo(estimate(1));
    assertThat(scores().classes())
        .extracting(
            ClassFigures::items, ClassFigures::correct, ClassFigures::predicted, ClassFigures::ap50)
        .startsWith(tuple(100L, 80L, 86L, estimate.value()), tuple(0L, 0L, 0L, null));
  }

  @Test
  void groupsWidenTheInterval() {
    add(100, List.of(fish(1, LARGE)), List.of(fish(0.9, LARGE)));
    add(100, List.of(fish(1, LARGE)), List.of());

    assertThat(estimate(1).low()).isGreaterThan(0.4);
    assertThat(estimate(10).low()).isLessThan(0.35);
  }

  @Test
  void twoPerfectPicturesPromiseLittle() {
    add(2, Collections.nCopies(30, fish(1, LARGE)), Collections.nCopies(30, fish(0.9, LARGE)));

    assertThat(estimate(1).value()).isEqualTo(1);
    assertThat(estimate(1).low()).isLessThan(0.6);
  }

  @Test
  void theGalleryBeginsWithTheMostMistakes() {
    add(1, List.of(fish(1, LARGE)), List.of(fish(0.9, LARGE)));
    add(1, List.of(), List.of(fish(0.9, LARGE)));
    add(
        1,
        List.of(fish(1, LARGE), fish(1, OTHER)),
        List.of(fish(0.9, LARGE), new ClassBox(1, 0.75, OTHER), fish(0.1, OTHER)));

    List<AssessedItem> gallery = scores().mistakes().items();

    assertThat(gallery)
        .extracting(item -> item.place().index(), AssessedItem::actual, AssessedItem::predicted)
        .containsExactly(tuple(2L, "2 fish", "1 fish, 1 ray"), tuple(1L, "", "1 fish"));
    assertThat(gallery.get(0).boxes())
        .containsExactly(
            ObjectBox.of("fish", 0.9, LARGE).withOutcome(ObjectBox.FOUND),
            ObjectBox.of("ray", 0.75, OTHER).withOutcome(ObjectBox.INVENTED),
            ObjectBox.of("fish", null, OTHER).withOutcome(ObjectBox.MISSED));
  }

  @Test
  void theGalleryOfCrowdedPicturesStaysSmall() {
    add(60, Collections.nCopies(500, fish(1, SMALL)), List.of());

    assertThat(Json.bytes(scores().mistakes())).hasSizeBetween(100_000, 1_000_000);
  }

  @Test
  void missedSmallObjectsAskForALargerSizeOrForTiles() {
    add(20, List.of(fish(1, LARGE), fish(1, SMALL)), List.of(fish(0.9, LARGE)));

    assertThat(new MissedObjects(scores(), 280, 392, 392, 1120).tooSmall().orElseThrow().text())
        .contains("0 % of the 20 objects", "but 100 % of the larger", "--resize 420x588");
    Finding scaledDown = new MissedObjects(scores(), 280, 392, 840, 1120).tooSmall().orElseThrow();
    assertThat(scaledDown.text()).contains("At the resolution 392");
    assertThat(scaledDown.remedy().command("r"))
        .contains("trainyard clone r --set batchSize=4 --set resolution=840 --set time=standard");
    assertThat(new MissedObjects(scores(), 448, 448, 1260, 1120).tooSmall().orElseThrow().text())
        .contains("allow 1120");
    assertThat(new MissedObjects(scores(), 896, 896, 448, 1120).tooSmall().orElseThrow().text())
        .contains("--resize 1022x1022");
    assertThat(new MissedObjects(scores(), 896, 896, 896, 1120).tooSmall().orElseThrow().text())
        .contains("Cut the pictures");
  }

  @Test
  void theSizeIsNotBlamedIfLargeObjectsAreMissedAsOften() {
    List<ClassBox> both = List.of(fish(1, LARGE), fish(1, SMALL));
    add(20, both, both);
    add(40, both, List.of());

    assertThat(new MissedObjects(scores(), 392, 392, 392, 1120).tooSmall()).isEmpty();
  }

  @Test
  void aRareClassIsReportedIfEnoughOfItsObjectsAreMissed() {
    add(40, List.of(fish(1, LARGE)), List.of(fish(0.9, LARGE)));
    add(2, List.of(new ClassBox(2, 1, LARGE)), List.of());
    add(6, List.of(new ClassBox(2, 1, LARGE)), List.of(new ClassBox(2, 0.3, LARGE)));
    assertThat(new MissedObjects(scores(), 392, 392, 392, 1120).rareClass()).isEmpty();

    add(8, List.of(new ClassBox(1, 1, LARGE)), List.of());

    assertThat(new MissedObjects(scores(), 392, 392, 392, 1120).rareClass().map(Finding::values))
        .contains(List.of("ray", 8, 0));
  }

  @Test
  void theThresholdSeparatesTheBoxesOfTheValidationItems() {
    add(300, List.of(fish(1, LARGE)), List.of(fish(0.9, LARGE), fish(0.6, OTHER)));
    assertThat(BoxThreshold.fit(pictures, 1)).isBetween(0.61, 0.9);

    for (int i = 0; i < 30; i++) {
      pictures.add(
          SimulatedDetector.picture(
              Split.VALIDATION,
              i,
              List.of(fish(1, LARGE)),
              List.of(fish(0.25, LARGE), fish(0.1, OTHER))));
    }

    assertThat(BoxThreshold.fit(pictures, 1)).isBetween(0.11, 0.25);
  }

  @Test
  void oneDoubtfulObjectDoesNotMoveTheThreshold() {
    assertThat(BoxThreshold.fit(pictures, 1)).isEqualTo(BoxThreshold.DEFAULT);
    add(9, List.of(fish(1, LARGE)), List.of(fish(0.9, LARGE)));
    add(1, List.of(fish(1, LARGE)), List.of(fish(0.1, LARGE)));

    assertThat(BoxThreshold.fit(pictures, 1)).isEqualTo(BoxThreshold.DEFAULT);
  }

  private void add(int count, List<ClassBox> objects, List<ClassBox> boxes) {
    for (int i = 0; i < count; i++) {
      pictures.add(SimulatedDetector.picture(Split.TEST, pictures.size(), objects, boxes));
    }
  }

  private DetectorScores scores() {
    return new DetectorScores(pictures, NAMES, 0.4);
  }

  private Estimate estimate(int groupSize) {
    return scores().estimate(position -> (int) position.index() / groupSize);
  }

  private static ClassBox fish(double probability, BoundingBox bounds) {
    return new ClassBox(0, probability, bounds);
  }
}
