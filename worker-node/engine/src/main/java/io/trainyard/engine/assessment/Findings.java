package io.trainyard.engine.assessment;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.score.RareClass;
import io.trainyard.contract.score.Remedy;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.contract.score.Sums;
import io.trainyard.data.item.Split;
import io.trainyard.engine.diagnosis.Diagnosis;
import io.trainyard.engine.targets.SampleMean;
import io.trainyard.engine.targets.ScoredPrediction;
import io.trainyard.engine.targets.Scorer;
import io.trainyard.engine.train.TrainingJob;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Lists what limits a model: the causes that the {@link Diagnosis} of its training has found, and
 * what only held-out items show, such as overfitting or too little data. Each rule needs
 * statistically significant evidence, and a good model gets no finding.
 */
final class Findings {

  /** A model with a lower {@link #relativeError} needs no general advice. */
  private static final double GOOD_RELATIVE_ERROR = 0.1;

  /** From this relative error on, a pretrained encoder is advised. */
  private static final double WEAK_RELATIVE_ERROR = 1.5 * GOOD_RELATIVE_ERROR;

  /** From this relative error on, more data can be advised, or a setting be blamed. */
  private static final double POOR_RELATIVE_ERROR = 2.5 * GOOD_RELATIVE_ERROR;

  /** A short run with a lower relative error has had enough steps for its data. */
  private static final double UNTRAINED_RELATIVE_ERROR = 0.5;

  /** These are levels of the {@link #generalisationGap}. */
  private static final double SMALL_GAP = 0.15;

  private static final double HARMFUL_GAP = 0.2;
  private static final double HUGE_GAP = 0.5;

  /**
   * A model fits its training items if their error is below this fraction of the held-out error.
   */
  private static final double FITTED_ERROR_RATIO = 0.7;

  /** More data is advised if doubling it removes this fraction of the held-out error. */
  private static final double MIN_ERROR_REDUCTION = 0.08;

  /**
   * Typical values of a skewed label add up to less than its total; a tenth less misleads a plan.
   */
  private static final double MIN_SUM_RATIO = 0.9;

  /** A network is still near its random start after fewer steps, whatever its curve shows. */
  private static final int MIN_ITERATIONS = 50;

  private final FinishedTraining training;
  private final HeldOutEstimate heldOut;
  private final Diagnosis diagnosis;
  private final Scorer scorer;
  private final SampleMean heldOutError;
  private final SampleMean trainingError;

  Findings(
      FinishedTraining training,
      HeldOutEstimate heldOut,
      List<ScoredPrediction> onTrainingItems,
      Diagnosis diagnosis) {
    this.training = training;
    this.heldOut = heldOut;
    this.diagnosis = diagnosis;
    this.scorer = training.scorer();
    this.heldOutError = SampleMean.errorOf(heldOut.predictions());
    this.trainingError = SampleMean.errorOf(onTrainingItems);
  }

  /** Returns the findings, the cause first. */
  List<Finding> list() throws IOException {
    boolean atChance = isAtChanceLevel();
    // A loss can stay high although nearly all answers are right. The training items alone do not
    // show that: the mean of the folds gets them right long before its networks have learned.
    boolean answersWell =
        Math.max(trainingError.value(), heldOutError.value())
            < GOOD_RELATIVE_ERROR * heldOut.baselineError();
    List<Finding> causes =
        answersWell ? List.of() : diagnosis.atTheEnd(fit(atChance), training.provenance().labels());
    List<Finding> found = new ArrayList<>(causes);
    if (causes.isEmpty()) {
      tooFewEpochs().map(diagnosis::unlessQuickRun).ifPresent(found::add);
    }
    // Advice about the data would mislead if the network has not learned them yet.
    boolean learned = found.isEmpty();

    Optional<Finding> overfitting = learned ? overfitting() : Optional.empty();
    // The labels are not to blame if overfitting has spoiled what an earlier epoch had learned.
    if (atChance && learned && !(overfitting.isPresent() && diagnosis.wasOnceUseful())) {
      found.add(
          FindingCode.NO_BETTER_THAN_GUESSING.with(Remedy.inspect(), heldOut.predictions().size()));
    }
    if (atChance || !learned) {
      worseThanGuessing().ifPresent(found::add);
    }
    RareClass rare = heldOut.estimate().rare();
    Optional<Finding> rareMissed =
        scorer.rareLabelMissed(heldOut.predictions(), heldOut.estimate());
    boolean proposesThreshold = rare != null && rare.threshold() != null;
    if (proposesThreshold) {
      // The verdict refers to a proposed threshold, so its finding is never cut off.
      rareMissed.ifPresent(finding -> found.add(learned ? 0 : 1, finding));
    }
    sumsFallShort().ifPresent(found::add);
    overfitting.ifPresent(found::add);
    if (learned) {
      pretrained().ifPresent(found::add);
    }
    if (learned
        && !proposesThreshold
        && setting(HyperparameterCatalog.CLASS_WEIGHTS).equals("equal")) {
      rareMissed.ifPresent(found::add);
    }
    if (learned && !atChance) {
      addAdviceOnData(found);
    }
    return diagnosis.withoutRepetition(found).stream().limit(Finding.MAX_PER_RUN).toList();
  }

  private Diagnosis.Fit fit(boolean atChance) {
    if (trainingError.value() < POOR_RELATIVE_ERROR * heldOut.baselineError()
        || generalisationGap() >= (atChance ? HUGE_GAP : HARMFUL_GAP)) {
      return Diagnosis.Fit.OVERFITS;
    }
    return atChance ? Diagnosis.Fit.GUESSES : Diagnosis.Fit.UNDERFITS;
  }

  private void addAdviceOnData(List<Finding> found) throws IOException {
    scorer.labelsConfused(heldOut.predictions()).ifPresent(found::add);
    FineTuningFindings.advice(training, relativeError()).ifPresent(found::add);
    // A fine-tuned model is assessed with only some of its training items, which give no learning
    // curve.
    if (!training.job().hyperparameters().fineTunes() && found.size() < Finding.MAX_PER_RUN) {
      moreData().ifPresent(found::add);
    }
  }

  private Optional<Finding> worseThanGuessing() {
    Estimate estimate = heldOut.estimate();
    ScoreMetric metric = estimate.score().metric();
    boolean worse =
        metric.isShare()
            ? estimate.high() < estimate.baseline()
            : estimate.low() > estimate.baseline();
    return worse
        ? Optional.of(
            FindingCode.WORSE_THAN_GUESSING.with(
                Remedy.none(),
                heldOut.predictions().size(),
                FineTuningFindings.shown(estimate.score()),
                FineTuningFindings.shown(metric.of(estimate.baseline())),
                FineTuningFindings.METRICS.indexOf(metric)))
        : Optional.empty();
  }

  /** Checks more than the baseline, because with a rare class a useful model may hardly beat it. */
  private boolean isAtChanceLevel() {
    return !heldOut.estimate().beatsBaseline()
        && !scorer.beatsChance(
            new ConfidenceIntervalEstimator(training::groupOf, scorer)
                .thinned(heldOut.predictions()));
  }

  private Optional<Finding> sumsFallShort() {
    Remedy remedy = Remedy.cloneWith(Map.of(HyperparameterCatalog.ANSWER.key(), Sums.EXPECTED));
    return Optional.ofNullable(heldOut.estimate().sums())
        .filter(sums -> sums.answer().equals(Sums.TYPICAL) && sums.share() < MIN_SUM_RATIO)
        .map(sums -> FindingCode.SUMS_FALL_SHORT.with(remedy, 100 - percent(sums.share())));
  }

  private Optional<Finding> pretrained() {
    if (relativeError() < WEAK_RELATIVE_ERROR) {
      return Optional.empty();
    }
    TrainingJob job = training.job();
    long items = Stream.of(Split.values()).mapToLong(split -> job.split(split).items()).sum();
    return training
        .provenance()
        .kind()
        .helpfulEncoder(job.layout().itemShape(), job.training().items(), items)
        .map(encoder -> pretrainedWouldHelp(encoder.key()));
  }

  private Finding pretrainedWouldHelp(String encoder) {
    // A clone would keep the hyperparameters of this network, which do not suit a head.
    Remedy remedy = Remedy.trainWithEncoder(training.provenance().datasetId(), encoder);
    return FindingCode.PRETRAINED_WOULD_HELP.with(remedy, percent(relativeError()), encoder);
  }

  /** More epochs cannot help a model that already fits its training items. */
  private Optional<Finding> tooFewEpochs() {
    int epochs = training.provenance().epochs();
    int moreEpochs = diagnosis.moreEpochs(epochs);
    boolean fitsTrainingItems =
        !hasHardlyBegun() && trainingError.value() < FITTED_ERROR_RATIO * heldOutError.value();
    if (moreEpochs < 1 || relativeError() < GOOD_RELATIVE_ERROR || fitsTrainingItems) {
      return Optional.empty();
    }
    double gain = diagnosis.recentGain();
    if (gain > 0 && !(hasHardlyBegun() && isAtChanceLevel())) {
      return Optional.of(
          FindingCode.TOO_FEW_EPOCHS.with(
              Remedy.moreEpochs(moreEpochs),
              epochs,
              diagnosis.recentEpochs(),
              Math.max(1, percent(gain))));
    }
    long iterations = iterations();
    return hasHardlyBegun() || diagnosis.isCutShort(epochs)
        ? Optional.of(
            FindingCode.TOO_FEW_ITERATIONS.with(
                Remedy.moreEpochs(
                    Math.max(moreEpochs, (int) (4L * MIN_ITERATIONS * epochs / iterations))),
                epochs,
                (int) iterations))
        : Optional.empty();
  }

  /**
   * After so few iterations, the mean of the folds is far better than each of them, which would
   * look like overfitting.
   */
  private boolean hasHardlyBegun() {
    return iterations() < MIN_ITERATIONS
        && (relativeError() > UNTRAINED_RELATIVE_ERROR
            || diagnosis.isCutShort(training.provenance().epochs()));
  }

  private long iterations() {
    return training.job().hyperparameters().fineTunes()
        ? training.provenance().iterations()
        : training.provenance().epochs() * training.job().iterationsPerEpoch();
  }

  /**
   * Most good models do better on their training items. The gap is reported only if an earlier
   * epoch was better, or if it is huge.
   */
  private Optional<Finding> overfitting() {
    boolean pastBest = diagnosis.isPastBest();
    return hasHardlyBegun() || generalisationGap() < (pastBest ? HARMFUL_GAP : HUGE_GAP)
        ? Optional.empty()
        : scorer.overfitting(
            diagnosis.regularisation(pastBest), trainingError.value(), heldOutError.value());
  }

  /** More data helps only a model that does better on its training items than on held-out ones. */
  private Optional<Finding> moreData() throws IOException {
    double errorReduction =
        relativeError() < POOR_RELATIVE_ERROR || generalisationGap() < SMALL_GAP
            ? 0
            : LearningCurve.errorReduction(training);
    return errorReduction < MIN_ERROR_REDUCTION
        ? Optional.empty()
        : Optional.of(
            FindingCode.MORE_DATA_WOULD_HELP.with(
                Remedy.addData(),
                Math.toIntExact(training.trainedItemCount()),
                percent(errorReduction)));
  }

  /** Returns the held-out error as a fraction of the baseline's error. */
  private double relativeError() {
    return heldOut.baselineError() > 0 ? heldOutError.value() / heldOut.baselineError() : 0;
  }

  /**
   * Returns the held-out error minus the training error, as a fraction of the baseline's error. It
   * is 0 unless the difference is significant.
   */
  private double generalisationGap() {
    SampleMean gap = heldOutError.minus(trainingError);
    return gap.isSignificantlyPositive() && heldOut.baselineError() > 0
        ? gap.value() / heldOut.baselineError()
        : 0;
  }

  private <T> T setting(HyperparameterDefinition<T> definition) {
    return training.provenance().hyperparameters().get(definition, training.provenance().model());
  }

  private static int percent(double fraction) {
    return (int) Math.round(100 * fraction);
  }
}
