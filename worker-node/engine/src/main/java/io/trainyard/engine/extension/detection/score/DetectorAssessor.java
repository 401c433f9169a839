package io.trainyard.engine.extension.detection.score;

import io.trainyard.contract.detection.BoxLabel;
import io.trainyard.contract.internal.label.PictureBoxes;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.score.ItemPage;
import io.trainyard.contract.score.Remedy;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.item.Split;
import io.trainyard.engine.assessment.Assessor;
import io.trainyard.engine.assessment.DataChanges;
import io.trainyard.engine.assessment.FinishedTraining;
import io.trainyard.engine.assessment.StoredPredictions;
import io.trainyard.engine.assessment.StoredPredictions.Entry;
import io.trainyard.engine.diagnosis.Diagnosis;
import io.trainyard.engine.extension.detection.DetectorMemory;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.targets.HeldOutPrediction;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Assesses a detector. Its mAP ranks the boxes of all pictures together and is no mean over items,
 * so it has no {@link io.trainyard.engine.targets.Scorer}.
 */
public record DetectorAssessor(
    FinishedTraining training, Diagnosis diagnosis, DataChanges changes) {
  /** A model with this mAP50 needs no general advice. */
  private static final double GOOD_MAP50 = 0.9;

  /** Below this mAP50, the boxes are too poor to show which objects are hard. */
  private static final double USELESS_MAP50 = 0.05;

  private static final int ENOUGH_PICTURES = 100;

  /**
   * Uses the validation items only if the test items have no objects, because they have chosen the
   * threshold. Returns empty if neither have any.
   */
  public Optional<Assessor.Result> assess() throws IOException {
    for (Split split : List.of(Split.TEST, Split.VALIDATION)) {
      List<HeldOutPrediction> items =
          training.heldOut().stream().filter(item -> item.split() == split).toList();
      if (haveObjects(items)) {
        return Optional.of(assess(items));
      }
    }
    return Optional.empty();
  }

  private static boolean haveObjects(List<HeldOutPrediction> items) {
    return items.stream().anyMatch(item -> !PictureBoxes.ofLabel(item.label()).boxes().isEmpty());
  }

  /** Boxes that were copied from a model, and pictures that were left out, prove no gain. */
  private Estimate cautious(Estimate newest, List<HeldOutPrediction> test, double threshold) {
    List<HeldOutPrediction> original = changes.withFirstBoxes(test, training.job().groups());
    return changes.isEmpty() || !haveObjects(original)
        ? newest
        : newest.limitedTo(
            new DetectorScores(original, training.provenance().labels(), threshold)
                .estimate(training::groupOf));
  }

  private Assessor.Result assess(List<HeldOutPrediction> test) throws IOException {
    ModelProvenance model = training.provenance();
    double threshold = BoxThreshold.of(model.calibration());
    DetectorScores scores = new DetectorScores(test, model.labels(), threshold);
    Estimate estimate = scores.estimate(training::groupOf);
    training.cancelCheck().run();
    Assessment assessment =
        Assessment.withoutVerdict(
            cautious(estimate, test, threshold),
            findings(scores, estimate).limit(Finding.MAX_PER_RUN).toList(),
            scores.classes(),
            /* curve= */ null,
            /* points= */ List.of(),
            /* importance= */ List.of(),
            scores.mistakes(),
            /* doubtfulLabels= */ ItemPage.EMPTY,
            /* columns= */ List.of());
    List<Entry> answers = test.stream().map(this::stored).toList();
    return new Assessor.Result(assessment, new StoredPredictions(ScoreMetric.MAP50, answers));
  }

  /** Keeps the label and the outputs, of which a float needs only half the digits of a double. */
  private Entry stored(HeldOutPrediction item) {
    return new Entry(
        training.job().groups().position(item.split(), item.index()),
        training.groupOf(item.position()),
        Arrays.stream(item.label()).boxed().toList(),
        IntStream.range(0, item.outputs().length)
            .mapToObj(i -> Double.valueOf(Float.toString(item.outputs()[i])))
            .toList(),
        null);
  }

  /** Advice about the data would mislead if the network has not learned them. */
  private Stream<Finding> findings(DetectorScores scores, Estimate estimate) throws IOException {
    boolean good = estimate.value() >= GOOD_MAP50;
    boolean useless = estimate.value() < USELESS_MAP50;
    // Without a score on the training pictures, only a useless model shows that they are unlearned.
    Diagnosis.Fit fit = useless ? Diagnosis.Fit.GUESSES : Diagnosis.Fit.OVERFITS;
    List<Finding> causes = good ? List.of() : diagnosis.atTheEnd(fit, List.of());
    if (!causes.isEmpty()) {
      return diagnosis.withoutRepetition(causes).stream();
    }
    Optional<Finding> tooShort =
        good ? Optional.empty() : tooShort().map(diagnosis::unlessQuickRun);
    if (useless && tooShort.isPresent()) {
      return tooShort.stream();
    }
    ItemShape map = training.provenance().layout().itemShape();
    MissedObjects missed =
        new MissedObjects(
            scores,
            BoxLabel.PATCH * map.length(1),
            BoxLabel.PATCH * map.length(2),
            Collections.max(training.provenance().itemShape()),
            DetectorMemory.maxSide(training.provenance().layout().description()));
    int pictures = Math.toIntExact(training.trainedItemCount());
    return Stream.of(
            tooShort,
            missed.tooSmall(),
            Optional.of(
                    FindingCode.NO_BETTER_THAN_GUESSING.with(
                        Remedy.inspect(), (int) estimate.items()))
                .filter(any -> useless),
            missed.rareClass(),
            Optional.of(FindingCode.FEW_PICTURES.with(Remedy.none(), pictures))
                .filter(any -> !good && pictures < ENOUGH_PICTURES))
        .flatMap(Optional::stream);
  }

  private Optional<Finding> tooShort() {
    int epochs = training.provenance().epochs();
    int more = diagnosis.moreEpochs(epochs);
    int gain = (int) Math.round(100 * diagnosis.recentGain());
    if (more < 1 || (gain < 1 && !diagnosis.isCutShort(epochs))) {
      return Optional.empty();
    }
    Remedy remedy = Remedy.moreEpochs(more);
    return Optional.of(
        gain > 0
            ? FindingCode.TOO_FEW_EPOCHS.with(remedy, epochs, diagnosis.recentEpochs(), gain)
            : FindingCode.TOO_FEW_ITERATIONS.with(
                remedy, epochs, training.provenance().iterations()));
  }
}
