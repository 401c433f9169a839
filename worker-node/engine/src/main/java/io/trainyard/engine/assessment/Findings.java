package io.trainyard.engine.assessment;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.score.RareClass;
import io.trainyard.contract.score.Remedy;
import io.trainyard.contract.score.Sums;
import io.trainyard.data.item.Split;
import io.trainyard.engine.targets.Scorer;
import io.trainyard.engine.targets.ScoredPrediction;
import io.trainyard.engine.targets.SampleMean;
import io.trainyard.engine.targets.Target;
import io.trainyard.engine.train.TrainingJob;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides what holds a model back. Each rule needs evidence beyond noise, and a good model gets
 * none.
 */
final class Findings {

  /** A model that leaves less of the error of guessing is good enough to need no general advice. */
  private static final double GOOD = 0.1;

  /**
   * Shares of the error of guessing that must be left for an encoder, or more data, to be advised.
   */
  private static final double WEAK = 1.5 * GOOD;

  private static final double POOR = 2.5 * GOOD;
  private static final double HALF_GUESSING = 0.5;

  /** Values of {@link #gap}. */
  private static final double SMALL_GAP = 0.15;

  private static final double HARMFUL_GAP = 0.2;
  private static final double HUGE_GAP = 0.5;

  /** Shares of the held-out error: left on learned items, and saved by twice the data. */
  private static final double MEMORISED = 0.7;

  private static final double WORTHWHILE_SAVING = 0.08;

  private static final double ADVISED_DROPOUT = 0.3;
  private static final double SHORT_SUM = 0.9;
  private static final double HIGH_RATE = 0.05;
  private static final int MIN_ITERATIONS = 50;

  private final FinishedTraining training;
  private final HeldOutEstimate evidence;
  private final ValidationLossCurve curve;
  private final Scorer judge;
  private final SampleMean heldOutError;
  private final SampleMean learnedError;

  /** Takes the answers for some items that the model has learned. */
  Findings(
      FinishedTraining training,
      HeldOutEstimate evidence,
      List<ScoredPrediction> learned,
      ValidationLossCurve curve) {
    this.training = training;
    this.evidence = evidence;
    this.curve = curve;
    this.judge = training.scorer();
    this.heldOutError = SampleMean.errorOf(evidence.predictions());
    this.learnedError = SampleMean.errorOf(learned);
  }

  /** The most urgent first. */
  List<Finding> list() throws IOException {
    boolean guesses = onlyGuesses();
    List<Finding> found = new ArrayList<>();
    if (guesses) {
      rateTooHigh().ifPresent(found::add);
      found.add(
          FindingCode.NO_BETTER_THAN_GUESSING.with(Remedy.inspect(), evidence.predictions().size()));
    }
    sumsFallShort().ifPresent(found::add);
    pretrained().ifPresent(found::add);

    RareClass rare = evidence.estimate().rare();
    boolean proposes = rare != null && rare.threshold() != null;
    tooFewEpochs().ifPresent(found::add);
    if (proposes || setting(HyperparameterCatalog.CLASS_WEIGHTS).equals("equal")) {
      // The verdict rests on a proposed threshold, so that must not be among those that are cut.
      judge
          .rareLabelMissed(evidence.predictions(), evidence.estimate())
          .ifPresent(finding -> found.add(proposes ? 0 : found.size(), finding));
    }
    overfitting().ifPresent(found::add);
    if (!guesses) {
      judge.labelsConfused(evidence.predictions()).ifPresent(found::add);
      FineTuningFindings.advice(training, errorLeft()).ifPresent(found::add);
    }
    // A fine-tuned model is assessed with only some of its training items.
    if (!guesses
        && !training.job().hyperparameters().fineTunes()
        && found.size() < Finding.MAX_PER_RUN) {
      moreData().ifPresent(found::add);
    }
    return found.stream().limit(Finding.MAX_PER_RUN).toList();
  }

  /** With a rare class, a useful model can be about as accurate as guessing. */
  private boolean onlyGuesses() {
    return !evidence.estimate().beatsBaseline()
        && !judge.beatsChance(
            new ConfidenceIntervalEstimator(training::groupOf, judge).thinned(evidence.predictions()));
  }

  private Optional<Finding> sumsFallShort() {
    Remedy remedy = Remedy.cloneWith(Map.of(HyperparameterCatalog.ANSWER.key(), Sums.EXPECTED));
    return Optional.ofNullable(evidence.estimate().sums())
        .filter(sums -> sums.answer().equals(Sums.TYPICAL) && sums.share() < SHORT_SUM)
        .map(sums -> FindingCode.SUMS_FALL_SHORT.with(remedy, 100 - percent(sums.share())));
  }

  private Optional<Finding> rateTooHigh() {
    double rate = training.provenance().hyperparameters().learningRate();
    double usual =
        Hyperparameters.usualLearningRate(
            training.provenance().model(), training.provenance().itemShape());
    Remedy remedy = Remedy.cloneWith(Map.of(HyperparameterCatalog.LEARNING_RATE.key(), usual));
    return rate < HIGH_RATE
        ? Optional.empty()
        : Optional.of(FindingCode.LEARNING_RATE_TOO_HIGH.with(remedy, rate, usual));
  }

  private Optional<Finding> pretrained() {
    if (errorLeft() < WEAK) {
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
    // A clone would keep the settings of this network, which do not suit a head.
    Remedy remedy = Remedy.trainWithEncoder(training.provenance().datasetId(), encoder);
    return FindingCode.PRETRAINED_WOULD_HELP.with(remedy, percent(errorLeft()), encoder);
  }

  private boolean learnedPixels() {
    return training
        .provenance()
        .kind()
        .offers(Encoder.Input.PICTURES, training.job().layout().itemShape());
  }

  /** More epochs cannot help a model that has its training items right already. */
  private Optional<Finding> tooFewEpochs() {
    int epochs = training.provenance().epochs();
    int more = Math.min(Math.max(10, epochs), Hyperparameters.MAX_EPOCHS - epochs);
    boolean knowsItsItems =
        !hasHardlyBegun() && learnedError.value() < MEMORISED * heldOutError.value();
    if (more < 1 || errorLeft() < GOOD || knowsItsItems) {
      return Optional.empty();
    }
    Target target = training.job().layout().target();
    // Of the deviance of guessing, only a bound is known.
    double gain = curve.recentGain(target.deviance().isPresent() ? 0 : target.baselineLoss());
    if (gain > 0) {
      return Optional.of(
          FindingCode.TOO_FEW_EPOCHS.with(
              Remedy.moreEpochs(more), epochs, curve.recentEpochs(), Math.max(1, percent(gain))));
    }
    long iterations = iterations();
    return hasHardlyBegun()
        ? Optional.of(
            FindingCode.TOO_FEW_ITERATIONS.with(
                Remedy.moreEpochs(
                    Math.max(more, (int) (4L * MIN_ITERATIONS * epochs / iterations))),
                epochs,
                (int) iterations))
        : Optional.empty();
  }

  /** The mean of such folds is far better than one of them, which would look like memorising. */
  private boolean hasHardlyBegun() {
    return iterations() < MIN_ITERATIONS && errorLeft() > HALF_GUESSING;
  }

  private long iterations() {
    return training.job().hyperparameters().fineTunes()
        ? training.provenance().iterations()
        : training.provenance().epochs() * training.job().iterationsPerEpoch();
  }

  /**
   * Most good models do better on their training items. It harms if an earlier epoch was better, or
   * if the gap is huge.
   */
  private Optional<Finding> overfitting() {
    boolean pastBest = !training.job().keepsBest() && curve.hasRisen();
    return hasHardlyBegun() || gap() < (pastBest ? HARMFUL_GAP : HUGE_GAP)
        ? Optional.empty()
        : judge.overfitting(
            againstMemorising(pastBest), learnedError.value(), heldOutError.value());
  }

  private Remedy againstMemorising(boolean pastBest) {
    Map<String, Object> settings = new HashMap<>();
    if (pastBest) {
      settings.put(HyperparameterCatalog.KEEP.key(), "best");
    }
    if (learnedPixels() && setting(HyperparameterCatalog.SHIFT) == 0) {
      settings.put(HyperparameterCatalog.SHIFT.key(), 0.1);
    }
    if (setting(HyperparameterCatalog.DROPOUT) < ADVISED_DROPOUT
        && !training.job().hyperparameters().fineTunes()) {
      settings.put(HyperparameterCatalog.DROPOUT.key(), ADVISED_DROPOUT);
    }
    return settings.isEmpty() ? Remedy.addData() : Remedy.cloneWith(settings);
  }

  /** Only a model that is better on its training items can learn from more of them. */
  private Optional<Finding> moreData() throws IOException {
    double saved = errorLeft() < POOR || gap() < SMALL_GAP ? 0 : LearningCurve.savedError(training);
    return saved < WORTHWHILE_SAVING
        ? Optional.empty()
        : Optional.of(
            FindingCode.MORE_DATA_WOULD_HELP.with(
                Remedy.addData(), Math.toIntExact(training.trainedItemCount()), percent(saved)));
  }

  /** The error of the model as a share of that of guessing. */
  private double errorLeft() {
    return evidence.baselineError() > 0 ? heldOutError.value() / evidence.baselineError() : 0;
  }

  /**
   * How much smaller the error is on learned items, as a share of that of guessing; 0 within the
   * noise.
   */
  private double gap() {
    SampleMean gap = heldOutError.minus(learnedError);
    return gap.isSignificantlyPositive() && evidence.baselineError() > 0
        ? gap.value() / evidence.baselineError()
        : 0;
  }

  private <T> T setting(HyperparameterDefinition<T> definition) {
    return training.provenance().hyperparameters().get(definition, training.provenance().model());
  }

  private static int percent(double share) {
    return (int) Math.round(100 * share);
  }
}
