package io.trainyard.engine.assessment;

import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.score.Improvement;
import io.trainyard.contract.score.RareClass;
import io.trainyard.contract.score.Remedy;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.data.item.Split;
import io.trainyard.engine.encoder.SplitEncoder;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.targets.Calibration;
import io.trainyard.engine.targets.HeldOutPrediction;
import io.trainyard.engine.targets.Scorer;
import io.trainyard.engine.targets.ScoredPrediction;
import io.trainyard.engine.targets.Target;
import io.trainyard.engine.train.TrainingJob;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Says whether fine-tuning is likely to pay, and afterwards whether it has. */
public final class FineTuningFindings {
  private static final int MIN_ITEMS = 700;
  private static final int MIN_OF_A_CLASS = 100;

  /** The share of the error of guessing that must be left. */
  private static final double ROOM = 0.05;

  /** On smaller datasets fine-tuning seldom gains, so there its gain must be beyond noise. */
  private static final int ENOUGH_COMPARED = 200;

  /** As the findings number them; the F1 of a rare class follows. */
  private static final List<ScoreMetric> METRICS =
      List.of(ScoreMetric.ACCURACY, ScoreMetric.F1, ScoreMetric.ERROR);

  private FineTuningFindings() {}

  static Optional<Finding> advice(FinishedTraining training, double errorLeft) {
    ModelProvenance model = training.provenance();
    boolean pays =
        !model.hyperparameters().fineTunes()
            && model.embedding().flatMap(SplitEncoder::of).isPresent()
            && errorLeft >= ROOM
            && training.job().training().items()
                >= Math.max(MIN_ITEMS, MIN_OF_A_CLASS * model.classes());
    return pays
        ? Optional.of(
            FindingCode.FINE_TUNING_WOULD_HELP.with(
                Remedy.fineTune(model.datasetId(), model.hyperparameters()),
                Math.toIntExact(training.trainedItemCount())))
        : Optional.empty();
  }

  /** Compares the held-out answers of both models on the items that both have answered. */
  public static Finding compare(
      TrainingJob job, List<String> labels, List<HeldOutPrediction> frozen, List<HeldOutPrediction> tuned) {
    // Validation items flatter an epoch that they have chosen, and folds that know later items.
    boolean onlyTest = job.keepsBest() || job.groups().byTime();
    List<HeldOutPrediction> fair =
        tuned.stream().filter(answer -> answer.split() == Split.TEST || !onlyTest).toList();
    if (fair.isEmpty() || frozen.isEmpty()) {
      return FindingCode.FINE_TUNING_UNPROVEN.with(Remedy.none(), 0);
    }
    StoredPredictions after = judged(job, labels, fair);
    StoredPredictions before = judged(job, labels, frozen).sharedWith(after);
    Optional<RareClass> rare =
        rareClass(job, labels, before).or(() -> rareClass(job, labels, after));
    if (rare.isEmpty()) {
      return verdict(before, after, METRICS.indexOf(after.metric()));
    }
    // Accuracy would favour a model that finds no case.
    int index = labels.indexOf(rare.get().name());
    return verdict(before.ofClass(index), after.ofClass(index), METRICS.size());
  }

  private static Optional<RareClass> rareClass(
      TrainingJob job, List<String> labels, StoredPredictions answers) {
    Target target = job.layout().target();
    if (target.classCount() != 2 || answers.answers().isEmpty()) {
      return Optional.empty();
    }
    List<ScoredPrediction> judged =
        answers.answers().stream().<ScoredPrediction>map(StoredPredictions.Entry::judged).toList();
    return Optional.ofNullable(
        target
            .scorer(labels, Calibration.NONE)
            .rareClass(judged, at -> job.groups().groupOf(at.split(), at.index())));
  }

  private static StoredPredictions judged(
      TrainingJob job, List<String> labels, List<HeldOutPrediction> answers) {
    Target target = job.layout().target();
    Scorer judge = target.scorer(labels, target.calibrate(answers));
    return StoredPredictions.of(
        job,
        answers.stream()
            .map(held -> judge.score(held.position(), held.label(), held.outputs()))
            .toList());
  }

  private static Finding verdict(StoredPredictions frozen, StoredPredictions tuned, int metric) {
    Improvement change =
        new PairedComparison(frozen, tuned, PairedComparison.History.NONE).improvement("", List.of());
    Score before = change.before();
    Score after = change.after();
    int items = Math.toIntExact(change.sharedItems());
    boolean clear = change.outcome().equals(Improvement.BETTER);
    if (before == null
        || after == null
        || (after.isBetterThan(before) && !clear && items < ENOUGH_COMPARED)) {
      return FindingCode.FINE_TUNING_UNPROVEN.with(Remedy.none(), items);
    }
    FindingCode code =
        after.isBetterThan(before)
            ? FindingCode.FINE_TUNING_HELPED
            : FindingCode.FINE_TUNING_NO_BETTER;
    return code.with(Remedy.none(), items, shown(after), shown(before), metric, clear ? 1 : 0);
  }

  private static double shown(Score score) {
    return BigDecimal.valueOf(score.value() * (score.metric().isShare() ? 100 : 1))
        .round(new MathContext(3))
        .doubleValue();
  }

  /**
   * Puts the verdict, or another finding about it, first. A rejected fine-tuning is not worth
   * continuing, cloning or repeating.
   */
  public static Assessment addTo(Assessment assessment, Finding verdict) {
    Set<String> useless =
        verdict.rejectsFineTuning()
            ? Set.of(Remedy.CONTINUE, Remedy.CLONE, Remedy.FINE_TUNE)
            : Set.of();
    return assessment.withFindings(
        Stream.concat(
                Stream.of(verdict),
                assessment.findings().stream()
                    .filter(
                        other ->
                            !useless.contains(other.remedy().action())
                                || other.code().equals(FindingCode.SUMS_FALL_SHORT.name())))
            .limit(Finding.MAX_PER_RUN)
            .toList());
  }
}
