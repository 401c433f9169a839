package io.trainyard.engine.assessment;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.detection.BoundingBox;
import io.trainyard.contract.internal.label.ClassBox;
import io.trainyard.contract.internal.label.PictureBoxes;
import io.trainyard.contract.score.Estimate;
import io.trainyard.data.item.ItemGroups;
import io.trainyard.data.item.Split;
import io.trainyard.engine.extension.detection.score.DetectorScores;
import io.trainyard.engine.targets.HeldOutPrediction;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;

class DataChangesTest {
  private static final BoundingBox LEFT = new BoundingBox(0, 0, 0.25, 0.25);
  private static final BoundingBox RIGHT = new BoundingBox(0.5, 0.5, 1, 1);

  private static double[] label(BoundingBox box) {
    return new PictureBoxes(BoundingBox.WHOLE, List.of(new ClassBox(0, 1, box)), List.of())
        .toLabel(PictureBoxes.valuesFor(1));
  }

  private static Estimate estimate(List<HeldOutPrediction> pictures) {
    return new DetectorScores(pictures, List.of("nut"), 0.5).estimate(at -> (int) at.index());
  }

  @Test
  void copiedBoxesAndLeftOutPicturesDoNotRaiseTheVerdictOfADetector() {
    float[] outputs = ClassBox.toOutputs(List.of(new ClassBox(0, 0.9, LEFT)));
    List<HeldOutPrediction> test =
        IntStream.range(0, 4)
            .mapToObj(at -> HeldOutPrediction.of(Split.TEST, at, label(LEFT), outputs))
            .toList();
    DataChanges changes =
        new DataChanges(
            Map.of(2, label(RIGHT)), Set.of(3), Map.of(Split.TEST, List.of(label(RIGHT))), null);

    Estimate verdict =
        estimate(test).limitedTo(estimate(changes.withFirstBoxes(test, ItemGroups.none(0, 0))));

    assertThat(verdict.value()).isCloseTo(0.5, Offset.offset(0.01));
    assertThat(verdict.byNewestLabels().value()).isEqualTo(1);
    assertThat(verdict.sentence()).contains("2 of 4", "cannot prove a gain");
  }
}
