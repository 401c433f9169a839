package io.trainyard.engine.diagnosis;

import static io.trainyard.engine.diagnosis.Thresholds.HARMFUL_GAP;
import static io.trainyard.engine.diagnosis.Thresholds.LASTING_EPOCHS;
import static io.trainyard.engine.diagnosis.Thresholds.MEMORISED;
import static io.trainyard.engine.diagnosis.Thresholds.SETTLING_ITERATIONS;

import io.trainyard.contract.internal.layers.LayerSpec.BatchNorm;
import io.trainyard.contract.internal.text.TimeText;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.FindingCode;
import io.trainyard.contract.score.Remedy;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.engine.train.AppliedSteering;
import io.trainyard.engine.train.BestEpoch;
import io.trainyard.engine.train.EpochReport;
import io.trainyard.engine.train.IterationReport;
import io.trainyard.engine.train.SteerableHyperparameter;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.TrainingListener;
import io.trainyard.engine.train.TrainingProgress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Listens to a training and says why its network does not learn well. A resumed training starts
 * from the losses in its checkpoint, and so soon finds the same again. Nothing of it is in the
 * model file. Not thread-safe.
 */
public final class Diagnosis implements TrainingListener {
  /** The recent loss is a mean over so many iterations, or over a share of all if that is more. */
  private static final int RECENT_ITERATIONS = 20;

  private static final double RECENT_SHARE = 0.1;

  /** Every run starts with a high loss, so a warning waits for one of so many parts of the run. */
  private static final int SETTLING_PARTS = 10;

  /** This is a level of the validation loss minus the training loss, by {@link LossScale}. */
  private static final double HUGE_GAP = 1;

  /** The validation loss swings most with batch norm. */
  private static final int LASTING_EPOCHS_WITH_BATCH_NORM = 6;

  // These are levels of the training loss, by LossScale.unlearned.

  private static final double MUCH_TO_LEARN = 0.3;
  private static final double EXPLODING = 2;

  /** This is a validation loss as a fraction of that of guessing. */
  private static final double USEFUL = 0.8;

  /** With so many times fewer iterations than usual, the length explains a high loss. */
  private static final int CUT_SHORT = 3;

  /** After so many times the epochs of the best one, a better one is no longer to be expected. */
  private static final int LONG_PAST_BEST = 4;

  static final double ADVISED_DROPOUT = 0.3;
  private static final double ADVISED_SHIFT = 0.1;
  private static final int MIN_MORE_EPOCHS = 10;

  private final TrainingJob job;
  private final Hyperparameters usual;
  private final boolean quickRun;
  private final FailedSettings failed;
  private final ExtremeSettings extremes;
  private final LossScale scale;
  private final LayerEvidence layers = new LayerEvidence();
  private final ValidationLossCurve curve = new ValidationLossCurve();
  private final long firstIteration;
  private Optional<BestEpoch> best;
  private List<Finding> warnedOf = List.of();
  private double rate;
  private double highestRate;
  private double loss;
  private long iteration;
  private long totalIterations;
  private int epochsDone;
  private int epochs;

  public Diagnosis(TrainingJob job, Hyperparameters usual) throws IOException {
    this(job, usual, false, FailedSettings.NONE);
  }

  /**
   * @param usual the defaults for such a network on this dataset
   * @param quickRun whether the run is short on purpose, because the usual one takes minutes
   * @throws IOException if the labels cannot be read
   */
  public Diagnosis(TrainingJob job, Hyperparameters usual, boolean quickRun, FailedSettings failed)
      throws IOException {
    TrainingProgress start = job.startProgress();
    this.job = job;
    this.usual =
        usual.withLearningRate(failed.usualRate(usual.learningRate(), job.hyperparameters()));
    this.failed = failed;
    this.extremes = new ExtremeSettings(job, usual);
    this.quickRun = quickRun;
    this.scale = LossScale.of(job);
    this.firstIteration = start.iteration();
    this.iteration = firstIteration;
    this.epochsDone = start.epochsDone();
    this.epochs = job.hyperparameters().epochs();
    this.loss = start.lastLoss();
    this.best = start.best();
    this.rate = start.effectiveHyperparameters(job.hyperparameters()).learningRate();
    this.highestRate =
        job.recordedSteering().stream()
            .filter(steering -> steering.key() == SteerableHyperparameter.LEARNING_RATE)
            .mapToDouble(AppliedSteering::value)
            .reduce(job.hyperparameters().learningRate(), Math::max);
    best.ifPresent(epoch -> curve.add(epoch.epoch(), epoch.loss()));
    start.validation().ifPresent(result -> curve.add(epochsDone, result.loss()));
  }

  @Override
  public boolean wantsLayerStatistics() {
    return true;
  }

  @Override
  public void iterationReported(IterationReport report) {
    double recent = Math.max(RECENT_ITERATIONS, RECENT_SHARE * report.iteration());
    double weight =
        (report.iteration() - iteration)
            / Math.min(recent, (double) Math.max(1, report.iteration() - firstIteration));
    loss += Math.min(1, weight) * (report.loss() - loss);
    iteration = report.iteration();
    totalIterations = report.totalIterations();
    epochs = report.epochs();
    Optional.ofNullable(report.network()).ifPresent(layers::add);
  }

  @Override
  public void epochDone(EpochReport report) {
    epochsDone = report.epoch();
    report
        .validation()
        .ifPresent(result -> {
          curve.add(epochsDone, result.loss());
          best = Optional.of(BestEpoch.better(best, epochsDone, result, job.layout().target()));
        });
  }

  @Override
  public void steeringApplied(AppliedSteering steering) {
    if (steering.key() == SteerableHyperparameter.LEARNING_RATE) {
      rate = steering.value();
      highestRate = Math.max(highestRate, rate);
      layers.forgetSteps();
      warnedOf = List.of();
    }
  }

  /** Returns the findings of a run that still trains, or empty if it is too early to tell. */
  public Optional<List<Finding>> whileTraining() {
    boolean settled =
        iteration >= Math.min(SETTLING_ITERATIONS, totalIterations / SETTLING_PARTS)
            || scale.unlearned(loss) > EXPLODING;
    if (iteration - firstIteration < RECENT_ITERATIONS || !settled) {
      return Optional.empty();
    }
    List<Finding> causes = causes().list();
    warnedOf = causes.isEmpty() ? warnedOf : causes;
    List<Finding> found =
        causes.isEmpty() ? lastingGap().or(this::endsTooEarly).stream().toList() : causes;
    return Optional.of(withoutRepetition(found));
  }

  /** How well the model of a finished run answers, unless it is good. */
  public enum Fit {
    /** It has learned most of its training items, or is far better on them than on others. */
    OVERFITS,
    UNDERFITS,
    GUESSES
  }

  /** Returns the settings that have kept the network of a finished run from learning. */
  public List<Finding> atTheEnd(Fit fit, List<String> classes) throws IOException {
    List<Finding> found = new ArrayList<>(causes().list());
    // If the network has learned since a warning, its figures no longer hold.
    if (found.isEmpty() && fit == Fit.GUESSES) {
      Optional<Finding> highRate = causes().rateTooHigh(layers.largestStep());
      found.addAll(warnedOf.isEmpty() ? highRate.stream().toList() : warnedOf);
    }
    extremes.mirroring(classes, fit != Fit.OVERFITS).ifPresent(found::add);
    found.addAll(fit == Fit.OVERFITS ? List.of() : extremes.list());
    return found.stream().map(Finding::withoutSteering).toList();
  }

  /** Changes the remedies that would repeat a failed ancestor of the run, or an earlier remedy. */
  public List<Finding> withoutRepetition(List<Finding> findings) {
    return Finding.withDistinctRemedies(
        findings.stream().map(it -> failed.avoidedIn(it, job.hyperparameters())).toList());
  }

  private Causes causes() {
    return new Causes(job, rate, highestRate, usual, length(epochs), loss, scale, layers);
  }

  /**
   * A run that keeps its best epoch takes no harm from the later ones. The validation loss of a
   * detector rises as it grows confident, also while its mAP holds. With a tiny batch, the gap
   * comes from batch norm.
   */
  private Optional<Finding> lastingGap() {
    Optional<Finding> tinyBatch = extremes.tinyBatch();
    boolean swings = tinyBatch.isEmpty() && job.layout().description().has(BatchNorm.class);
    int lasting = swings ? LASTING_EPOCHS_WITH_BATCH_NORM : LASTING_EPOCHS;
    // The validation loss has no label smoothing, so the right answers give it 0.
    double gap = curve.lowestOfLast(lasting) / scale.guessing() - scale.unlearned(loss);
    if (job.layout().target().metric() == ScoreMetric.MAP50
        || gap < (curve.hasRisen() ? HARMFUL_GAP : HUGE_GAP)) {
      return Optional.empty();
    }
    return tinyBatch.isPresent() || job.keepsBest() || scale.unlearned(loss) > MEMORISED
        ? tinyBatch
        : Optional.of(
            FindingCode.VALIDATION_LOSS_RISES.with(
                regularisation(true),
                curve.bestEpoch(),
                scale.percentOfGuessing(curve.last()),
                scale.percentOfGuessing(loss)));
  }

  private Optional<Finding> endsTooEarly() {
    boolean nearTheEnd = epochs - epochsDone <= ValidationLossCurve.quarterOf(epochs);
    int gain = (int) Math.round(100 * recentGain());
    return nearTheEnd
            && !quickRun
            && !isTimed()
            && gain > 0
            && isCutShort(epochs)
            && moreEpochs(epochs) > 0
        ? Optional.of(
            FindingCode.ENDS_TOO_EARLY.with(
                Remedy.steer(
                    Map.of(HyperparameterCatalog.EPOCHS.key(), epochs + moreEpochs(epochs))),
                epochsDone,
                epochs,
                gain))
        : Optional.empty();
  }

  private boolean isTimed() {
    return TimeText.secondsOf(job.hyperparameters()) > 0;
  }

  /** Replaces the finding that a run is too short, if it was meant to be. */
  public Finding unlessQuickRun(Finding tooShort) {
    Remedy full =
        Remedy.cloneWith(
            isTimed()
                ? Map.of(HyperparameterCatalog.TIME.key(), TimeText.STANDARD)
                : Map.of(HyperparameterCatalog.EPOCHS.key(), usual.epochs()));
    return quickRun && epochs < usual.epochs()
        ? FindingCode.QUICK_RUN.with(full, epochs, usual.epochs())
        : tooShort;
  }

  /**
   * Returns whether a run has at most a third of the usual iterations, and a high training loss.
   */
  public boolean isCutShort(int runEpochs) {
    return CUT_SHORT * length(runEpochs) <= 1 && scale.unlearned(loss) > MUCH_TO_LEARN;
  }

  private double length(int runEpochs) {
    return (double) runEpochs
        * usual.batchSize()
        / usual.epochs()
        / job.hyperparameters().batchSize();
  }

  /** Returns how many epochs to add to a run that is too short; 0 if it cannot have more. */
  public int moreEpochs(int runEpochs) {
    int wanted = Math.max(Math.max(MIN_MORE_EPOCHS, runEpochs), usual.epochs() - runEpochs);
    return Math.min(wanted, Hyperparameters.MAX_EPOCHS - runEpochs);
  }

  /**
   * Returns the fraction of the validation loss that the {@link #recentEpochs} have removed; 0 if
   * the model is of an earlier epoch, or has stopped improving.
   */
  public double recentGain() {
    boolean keepsEarlier =
        job.keepsBest() && best.filter(epoch -> epoch.epoch() < epochsDone).isPresent();
    return keepsEarlier ? 0 : curve.recentGain(scale.guessing());
  }

  public int recentEpochs() {
    return curve.recentEpochs();
  }

  /**
   * Returns whether the last network becomes the model, although the later epochs were of no use.
   */
  public boolean isPastBest() {
    return !job.keepsBest()
        && (curve.hasRisen() || LONG_PAST_BEST * curve.bestEpoch() <= epochsDone);
  }

  /** Returns whether an epoch long before the model's was clearly better than guessing. */
  public boolean wasOnceUseful() {
    return isPastBest() && curve.lowest() < USEFUL * scale.guessing();
  }

  /** Returns the remedy for overfitting. */
  public Remedy regularisation(boolean keepBest) {
    Map<String, Object> settings = new HashMap<>();
    if (keepBest) {
      settings.put(HyperparameterCatalog.KEEP.key(), "best");
    }
    Hyperparameters own = job.hyperparameters();
    ModelType model = job.layout().model();
    if (job.layout().classifiesPictures() && own.get(HyperparameterCatalog.SHIFT, model) == 0) {
      settings.put(HyperparameterCatalog.SHIFT.key(), ADVISED_SHIFT);
    }
    if (own.get(HyperparameterCatalog.DROPOUT, model) < ADVISED_DROPOUT && !own.fineTunes()) {
      settings.put(HyperparameterCatalog.DROPOUT.key(), ADVISED_DROPOUT);
    }
    return settings.isEmpty() ? Remedy.addData() : Remedy.cloneWith(settings);
  }
}
