package io.trainyard.engine.assessment;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.PicturePreparation;
import io.trainyard.contract.dataset.Preparation;
import io.trainyard.contract.detection.BoundingBox;
import io.trainyard.contract.detection.BoxLabel;
import io.trainyard.contract.internal.label.ClassBox;
import io.trainyard.contract.internal.label.PictureBoxes;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.Improvement;
import io.trainyard.data.item.Split;
import io.trainyard.data.item.SplitData;
import io.trainyard.engine.diagnosis.Diagnosis;
import io.trainyard.engine.extension.detection.score.DetectorComparison;
import io.trainyard.engine.model.KnownPredictions;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.model.SoftwareVersions;
import io.trainyard.engine.model.TrainedModel;
import io.trainyard.engine.targets.Calibration;
import io.trainyard.engine.targets.HeldOutPrediction;
import io.trainyard.engine.train.TrainingJob;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DetectorAssessorTest {
  private static final ClassBox OBJECT = new ClassBox(0, 1, new BoundingBox(0, 0, 0.75, 0.75));
  private static final ClassBox INVENTED = new ClassBox(1, 0.6, BoundingBox.WHOLE);
  private static final Hyperparameters SETTINGS =
      new Hyperparameters(10, 4, 0.003, 1, Map.of("encoder", "dinov2-small", "units", List.of(4)));

  @Test
  void judgesOnlyTheTestPicturesAtTheThresholdOfTheModel() throws IOException {
    Assessment assessment =
        assess(0.7, pictures(Split.VALIDATION, 30, 0), pictures(Split.TEST, 30, 15))
            .orElseThrow()
            .assessment();

    assertThat(Objects.requireNonNull(assessment.estimate()).sentence())
        .startsWith("Finds 15 of 30 held-out objects, with no false positives. The recall is 50 %");
    assertThat(assessment.findings()).extracting(Finding::code).containsExactly("FEW_PICTURES");
  }

  @Test
  void aGoodDetectorGetsNoAdviceAndAUselessOneIsCalledSo() throws IOException {
    assertThat(assess(0.7, pictures(Split.TEST, 30, 30)).orElseThrow().assessment().findings())
        .isEmpty();
    assertThat(assess(0.7, pictures(Split.TEST, 30, 0)).orElseThrow().assessment().findings())
        .extracting(Finding::code)
        .startsWith("NO_BETTER_THAN_GUESSING");
  }

  @Test
  void validationPicturesStandInForTestPicturesWithoutObjects() throws IOException {
    double[] empty =
        new PictureBoxes(BoundingBox.WHOLE, List.of(), List.of())
            .toLabel(PictureBoxes.valuesFor(1));

    List<HeldOutPrediction> test =
        List.of(HeldOutPrediction.of(Split.TEST, 0, empty, new float[0]));

    Assessment assessment =
        assess(0.7, pictures(Split.VALIDATION, 30, 30), test).orElseThrow().assessment();

    assertThat(Objects.requireNonNull(assessment.estimate()).items()).isEqualTo(30);
    assertThat(assess(0.7, test)).isEmpty();
  }

  @Test
  void twoDetectorsAreComparedByTheirStoredBoxes() throws IOException {
    Improvement better = compare(answers(30, 15), answers(30, 28));

    assertThat(better.outcome()).isEqualTo(Improvement.BETTER);
    assertThat(better.sentence()).contains("the mAP50 changes by +", "13 pictures better, 0 worse");
    assertThat(compare(answers(30, 28), answers(30, 15)).outcome()).isEqualTo(Improvement.WORSE);
    assertThat(compare(answers(30, 24), answers(30, 28)).outcome())
        .isEqualTo(Improvement.WITHIN_NOISE);
    assertThat(compare(answers(9, 0), answers(30, 30)).caveats())
        .containsExactly(Improvement.FEW_SHARED_ITEMS);
  }

  private static StoredPredictions answers(int count, int found) throws IOException {
    return StoredPredictions.read(
        assess(0.7, pictures(Split.TEST, count, found)).orElseThrow().predictions().bytes());
  }

  private static Improvement compare(StoredPredictions before, StoredPredictions after) {
    return new DetectorComparison(before, after, at -> at, at -> at, 2)
        .improvement("earlier", List.of());
  }

  /** Each picture has one object and one false positive. */
  private static List<HeldOutPrediction> pictures(Split split, int count, int found) {
    double[] label =
        new PictureBoxes(BoundingBox.WHOLE, List.of(OBJECT), List.of())
            .toLabel(PictureBoxes.valuesFor(1));
    return IntStream.range(0, count)
        .mapToObj(i ->
            HeldOutPrediction.of(
                split,
                i,
                label,
                ClassBox.toOutputs(i < found ? List.of(OBJECT, INVENTED) : List.of(INVENTED))))
        .toList();
  }

  private static Optional<Assessor.Result> assess(double threshold, List<HeldOutPrediction> test)
      throws IOException {
    return assess(threshold, List.of(), test);
  }

  private static Optional<Assessor.Result> assess(
      double threshold, List<HeldOutPrediction> validation, List<HeldOutPrediction> test)
      throws IOException {
    Preparation boxes =
        new PicturePreparation(
            PicturePreparation.Fit.PAD, null, null, null, null, null, new BoxLabel("COCO"));
    ModelProvenance provenance =
        new ModelProvenance(
                ModelType.MLP,
                "d".repeat(64),
                false,
                List.of(56, 56, 3),
                2,
                List.of("fish", "ray"),
                SETTINGS,
                10,
                80,
                SoftwareVersions.current(),
                boxes,
                null,
                null,
                null,
                null,
                null,
                null)
            .with(new Calibration(null, null, null, null, threshold));
    // The assessment only counts these items.
    SplitData items =
        SampleTraining.table(2, 2, SampleTraining.clusters(2, 1))
            .sizes(30, 30)
            .split(Split.TRAINING);
    TrainingJob job = TrainingJob.of(provenance.layout(), SETTINGS, items, items, items);
    TrainedModel model =
        new TrainedModel(List.of(Network.initialise(provenance.layout(), SETTINGS)), provenance);
    List<HeldOutPrediction> heldOut = Stream.concat(validation.stream(), test.stream()).toList();
    try {
      return Assessor.assess(
          new FinishedTraining(
              model,
              job,
              heldOut,
              KnownPredictions.NONE,
              new DatasetLabels(job, 0, KnownLeaks.NONE),
              () -> {}),
          new Diagnosis(job, SETTINGS),
          DataChanges.NONE);
    } finally {
      model.release();
    }
  }
}
