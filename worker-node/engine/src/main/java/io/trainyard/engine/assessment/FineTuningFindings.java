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
  private static final int MIN_ITEMS_PER_CLASS = 100;

  /** The share of the error of guessing that must be left. */
  private static final double MIN_RELATIVE_ERROR = 0.05;

  /** On smaller datasets fine-tuning seldom gains, so there its gain must be beyond noise. */
  private static final int LARGE_COMPARISON_ITEMS = 200;

  /** As the findings number them; the F1 of a rare class follows. */
  private static final List<ScoreMetric> METRICS =
      List.of(ScoreMetric.ACCURACY, ScoreMetric.F1, ScoreMetric.ERROR);

  private FineTuningFindings() {}

  static Optional<Finding> advice(FinishedTraining training, double relativeError) {
    ModelProvenance model = training.provenance();
    boolean worthwhile =
        !model.hyperparameters().fineTunes()
            && model.embedding().flatMap(SplitEncoder::of).isPresent()
            && relativeError >= MIN_RELATIVE_ERROR
            && training.job().training().items()
                >= Math.max(MIN_ITEMS, MIN_ITEMS_PER_CLASS * model.classes());
    return worthwhile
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
    List<HeldOutPrediction> unbiased =
        tuned.stream().filter(prediction -> prediction.split() == Split.TEST || !onlyTest).toList();
    if (unbiased.isEmpty() || frozen.isEmpty()) {
      return FindingCode.FINE_TUNING_UNPROVEN.with(Remedy.none(), 0);
    }
    StoredPredictions after = judged(job, labels, unbiased);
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
      TrainingJob job, List<String> labels, StoredPredictions predictions) {
    Target target = job.layout().target();
    if (target.classCount() != 2 || predictions.answers().isEmpty()) {
      return Optional.empty();
    }
    List<ScoredPrediction> scored =
        predictions.answers().stream().<ScoredPrediction>map(StoredPredictions.Entry::judged).toList();
    return Optional.ofNullable(
        target
            .scorer(labels, Calibration.NONE)
            .rareClass(scored, position -> job.groups().groupOf(position.split(), position.index())));
  }

  private static StoredPredictions judged(
      TrainingJob job, List<String> labels, List<HeldOutPrediction> predictions) {
    Target target = job.layout().target();
    Scorer scorer = target.scorer(labels, target.calibrate(predictions));
    return StoredPredictions.of(
        job,
        predictions.stream()
            .map(prediction -> scorer.score(prediction.position(), prediction.label(), prediction.outputs()))
            .toList());
  }

  private static Finding verdict(StoredPredictions frozen, StoredPredictions tuned, int metric) {
    Improvement change =
        new PairedComparison(frozen, tuned, PairedComparison.History.NONE).improvement("", List.of());
    Score before = change.before();
    Score after = change.after();
    int items = Math.toIntExact(change.sharedItems());
    boolean significant = change.outcome().equals(Improvement.BETTER);
    if (before == null
        || after == null
        || (after.isBetterThan(before) && !significant && items < LARGE_COMPARISON_ITEMS)) {
      return FindingCode.FINE_TUNING_UNPROVEN.with(Remedy.none(), items);
    }
    FindingCode code =
        after.isBetterThan(before)
            ? FindingCode.FINE_TUNING_HELPED
            : FindingCode.FINE_TUNING_NO_BETTER;
    return code.with(Remedy.none(), items, shown(after), shown(before), metric, significant ? 1 : 0);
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
