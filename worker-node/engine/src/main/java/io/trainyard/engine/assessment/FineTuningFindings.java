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
import io.trainyard.engine.targets.ItemTarget;
import io.trainyard.engine.targets.ScoredPrediction;
import io.trainyard.engine.targets.Scorer;
import io.trainyard.engine.train.TrainingJob;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reports whether fine-tuning is likely to help, and afterwards whether it did. */
public final class FineTuningFindings {
  private static final int MIN_ITEMS = 700;
  private static final int MIN_ITEMS_PER_CLASS = 100;

  /** Fine-tuning is advised only if the error is at least this fraction of the baseline's. */
  private static final double MIN_RELATIVE_ERROR = 0.05;

  /**
   * Fine-tuning seldom helps on small datasets, so with fewer items its gain must be significant.
   */
  private static final int LARGE_COMPARISON_ITEMS = 200;

  /**
   * The metrics in the order in which findings number them. The next number is the F1 of a rare
   * class.
   */
  static final List<ScoreMetric> METRICS =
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

  /**
   * Compares the frozen and the fine-tuned model on the held-out items that both have predicted.
   */
  public static Finding compare(
      TrainingJob job,
      List<String> labels,
      List<HeldOutPrediction> frozen,
      List<HeldOutPrediction> tuned) {
    // Validation items are biased if they chose the epoch, or if a fold was trained on later items.
    boolean onlyTest = job.keepsBest() || job.groups().byTime();
    List<HeldOutPrediction> unbiased =
        tuned.stream().filter(prediction -> prediction.split() == Split.TEST || !onlyTest).toList();
    if (unbiased.isEmpty() || frozen.isEmpty()) {
      return FindingCode.FINE_TUNING_UNPROVEN.with(Remedy.none(), 0);
    }
    StoredPredictions after = calibrateAndScore(job, labels, unbiased);
    StoredPredictions before = calibrateAndScore(job, labels, frozen).sharedWith(after);
    Optional<RareClass> rare =
        rareClass(job, labels, before).or(() -> rareClass(job, labels, after));
    if (rare.isEmpty()) {
      return verdict(before, after, METRICS.indexOf(after.metric()));
    }
    // This compares the F1 of the rare class, because accuracy favours a model that never predicts
    // it.
    int index = labels.indexOf(rare.get().name());
    return verdict(before.ofClass(index), after.ofClass(index), METRICS.size());
  }

  private static Optional<RareClass> rareClass(
      TrainingJob job, List<String> labels, StoredPredictions predictions) {
    ItemTarget target = job.layout().itemTarget();
    if (target.classCount() != 2 || predictions.answers().isEmpty()) {
      return Optional.empty();
    }
    List<ScoredPrediction> scored =
        predictions.answers().stream()
            .<ScoredPrediction>map(StoredPredictions.Entry::judged)
            .toList();
    return Optional.ofNullable(
        target
            .scorer(labels, Calibration.NONE)
            .rareClass(
                scored, position -> job.groups().groupOf(position.split(), position.index())));
  }

  private static StoredPredictions calibrateAndScore(
      TrainingJob job, List<String> labels, List<HeldOutPrediction> predictions) {
    ItemTarget target = job.layout().itemTarget();
    Scorer scorer = target.scorer(labels, target.calibrate(predictions));
    return StoredPredictions.of(job, scorer.scoreAll(predictions));
  }

  private static Finding verdict(StoredPredictions frozen, StoredPredictions tuned, int metric) {
    Improvement change =
        new PairedComparison(frozen, tuned, PairedComparison.History.NONE)
            .improvement("", List.of());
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
    return code.with(
        Remedy.none(), items, shown(after), shown(before), metric, significant ? 1 : 0);
  }

  static double shown(Score score) {
    return BigDecimal.valueOf(score.value() * (score.metric().isShare() ? 100 : 1))
        .round(new MathContext(3))
        .doubleValue();
  }

  /**
   * Puts a finding about fine-tuning first. If it rejects the fine-tuning, the advice to continue,
   * clone or repeat the run is dropped.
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
                    .filter(other ->
                        !useless.contains(other.remedy().action())
                            || other.code().equals(FindingCode.SUMS_FALL_SHORT.name())))
            .limit(Finding.MAX_PER_RUN)
            .toList());
  }
}
