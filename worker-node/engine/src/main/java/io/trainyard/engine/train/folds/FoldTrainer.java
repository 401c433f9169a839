package io.trainyard.engine.train.folds;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.network.LayerStatistics;
import io.trainyard.contract.network.NetworkSample;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.score.Score;
import io.trainyard.data.item.Batch;
import io.trainyard.data.threads.ComputeThreads;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.model.NetworkLayout;
import io.trainyard.engine.targets.EvaluationResult;
import io.trainyard.engine.train.EpochReport;
import io.trainyard.engine.train.SteeringSource;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.TrainingListener;
import io.trainyard.engine.train.TrainingListener.Warning;
import io.trainyard.engine.train.TrainingLoop;
import io.trainyard.engine.train.TrainingOutcome;
import io.trainyard.engine.train.parallel.BatchMetrics;
import io.trainyard.engine.train.parallel.HelperWorkers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Carries out {@link FoldJob}s on the owner or on a helper, several at a time. Each job resumes a
 * {@link TrainingLoop} from the fold's state, and stops it at the end of the segment.
 */
public final class FoldTrainer {
  /**
   * The limit for the parameters of all folds together. The owner's heap holds up to three states
   * of all folds at a time, each with four floats for a parameter.
   */
  public static final long MAX_PARAMETERS = 6_000_000;

  /**
   * A job holds the parameters and the optimizer's state twice, in its network and in its result,
   * and also the best parameters.
   */
  private static final int COPIES_OF_PARAMETERS = 8;

  private final NetworkLayout layout;
  private final Hyperparameters submitted;
  private final List<Fold> folds;
  private final FoldPlan plan;
  private final String worker;
  private final LongSupplier ticker;
  private final Set<Warning> warnings = ConcurrentHashMap.newKeySet();

  /** Only one job runs until the first has shown how much memory a job needs. */
  private volatile long maxJobsInHeap = 1;

  /**
   * Cuts the job's data into folds.
   *
   * @param worker this worker's name, which the results carry
   * @throws TrainyardException if the items or the networks of the job do not fit into memory
   */
  public FoldTrainer(TrainingJob job, String worker, LongSupplier ticker) {
    this(job, worker, ticker, FoldPlan::of);
  }

  FoldTrainer(
      TrainingJob job,
      String worker,
      LongSupplier ticker,
      BiFunction<TrainingJob, List<Fold>, FoldPlan> planner) {
    checkFits(job.layout(), job.hyperparameters().folds());
    this.layout = job.layout();
    this.submitted = job.hyperparameters();
    this.folds = Fold.allOf(job);
    this.plan = planner.apply(job, folds);
    this.worker = worker;
    this.ticker = ticker;
  }

  /** Returns how many folds of this network fit into a worker's memory, which may be 0. */
  public static long maxFolds(NetworkLayout layout) {
    return MAX_PARAMETERS / layout.parameterCount();
  }

  /** Throws INVALID_HYPERPARAMETER if there are several folds, and more than {@link #maxFolds}. */
  public static void checkFits(NetworkLayout layout, int folds) {
    long maxFolds = Math.max(1, maxFolds(layout));
    if (folds > maxFolds) {
      throw TrainyardException.ofField(
              ErrorCode.INVALID_HYPERPARAMETER,
              HyperparameterCatalog.FOLDS.key(),
              "folds can be at most %d for this network: more do not fit into the memory of a worker."
                  .formatted(maxFolds))
          .withReason(ReasonCode.FOLDS_NEED_MEMORY, maxFolds);
    }
  }

  List<Fold> folds() {
    return folds;
  }

  FoldPlan plan() {
    return plan;
  }

  /** Returns whether the whole training ends before a helper could be of use. */
  public boolean isShort() {
    return plan.isShort(folds.size(), submitted.epochs());
  }

  /** Returns how many jobs this worker's memory and threads allow at a time. */
  public int jobsAtOnce() {
    return (int) Math.min(maxJobsInHeap, ComputeThreads.shared().allowed());
  }

  /**
   * Runs jobs in parallel. Threads without a job of their own help with the steps of the others.
   *
   * @param stopped asked on the calling thread, before each of its iterations and while it waits
   * @return empty if stopped
   */
  public Optional<List<FoldResult>> train(List<FoldJob> jobs, BooleanSupplier stopped)
      throws IOException {
    return ComputeThreads.shared()
        .map(jobs.size(), jobs.size(), stopped, (i, relayed) -> train(jobs.get(i), relayed));
  }

  /** Jobs may fill a third of the heap; the rest holds the dataset and the states of the folds. */
  private void measureMemory(Network network) {
    long copyBytes = layout.parameterCount() * COPIES_OF_PARAMETERS * Float.BYTES;
    long availableBytes = Runtime.getRuntime().maxMemory() / 3;
    network
        .heapBytes()
        .ifPresent(
            layerBytes -> maxJobsInHeap = Math.max(1, availableBytes / (layerBytes + copyBytes)));
  }

  private Optional<FoldResult> train(FoldJob job, BooleanSupplier stopped) throws IOException {
    FoldJob.Segment segment = job.segment();
    Hyperparameters now =
        submitted.withEpochs(segment.epochs()).withLearningRate(segment.learningRate());
    TrainingJob foldJob = folds.get(job.fold()).job(layout, now);
    FoldState start = job.start();
    TrainingJob started =
        start == null ? foldJob : foldJob.resumingFrom(start.snapshot(), List.of());
    Recorder recorder = new Recorder(job, started);
    TrainingLoop loop =
        new TrainingLoop(
            started,
            recorder,
            () -> recorder.isComplete() || stopped.getAsBoolean(),
            SteeringSource.none(),
            HelperWorkers.NONE,
            ticker);
    Optional.ofNullable(start)
        .map(state -> state.progress().losses())
        .ifPresent(loop.explosionDetector()::restore);
    measureMemory(loop.network());
    TrainingOutcome outcome = loop.runUntilStopped();
    try {
      return recorder.resultOf(outcome, loop);
    } finally {
      outcome.release();
    }
  }

  /** Collects the metrics and predictions of one job, and knows when its segment is complete. */
  private final class Recorder implements TrainingListener {
    private final String name;
    private final long iterations;
    private final long epochs;
    private final OutOfFoldPredictions predictions;
    private final List<FoldResult.Step> steps = new ArrayList<>();
    private final List<EvaluationResult> validations = new ArrayList<>();
    private final boolean measures;
    private boolean awaitsInitialValidation;
    private @Nullable List<LayerStatistics> layersOfNextStep;

    Recorder(FoldJob job, TrainingJob training) {
      Fold fold = folds.get(job.fold());
      FoldJob.Segment segment = job.segment();
      this.name = job.name();
      this.measures = job.fold() == 0;
      this.iterations =
          plan.iterationsOf(fold, segment.to()) - plan.iterationsOf(fold, segment.from());
      this.epochs = plan.epochsOf(segment);
      this.predictions =
          new OutOfFoldPredictions(fold, layout.target(), training.keepsBest(), job.start());
      this.awaitsInitialValidation = training.epochToBeat().isPresent();
    }

    boolean isComplete() {
      return !awaitsInitialValidation && steps.size() >= iterations && validations.size() >= epochs;
    }

    Optional<FoldResult> resultOf(TrainingOutcome outcome, TrainingLoop loop) {
      if (outcome instanceof TrainingOutcome.Diverged diverged) {
        return Optional.of(new FoldResult(report(Double.toString(diverged.loss())), null));
      }
      if (!isComplete()) {
        return Optional.empty();
      }
      FoldState end = predictions.stateOf(loop.copyState(), loop.explosionDetector().state());
      return Optional.of(new FoldResult(report(null), end));
    }

    private FoldResult.Report report(@Nullable String divergedLoss) {
      return new FoldResult.Report(name, worker, steps, validations, divergedLoss, warnings);
    }

    @Override
    public void batchDone(BatchMetrics batch) {
      steps.add(
          new FoldResult.Step(
              batch.items(), batch.loss(), Score.accuracyOf(batch.score()), layersOfNextStep));
      layersOfNextStep = null;
    }

    @Override
    public boolean wantsLayerStatistics() {
      return measures && !warnings.contains(Warning.NO_LAYER_STATISTICS);
    }

    @Override
    public void layersMeasured(NetworkSample sample) {
      layersOfNextStep = sample.layers();
    }

    @Override
    public void validationBatchDone(long first, Batch batch, float[] outputs) {
      predictions.add(first, batch, outputs);
    }

    @Override
    public void initialValidationDone(int epoch) {
      predictions.epochDone(epoch);
      awaitsInitialValidation = false;
    }

    @Override
    public void epochDone(EpochReport report) {
      validations.add(report.validation().orElseThrow().withoutDetails());
      predictions.epochDone(report.epoch());
    }

    @Override
    public void warn(Warning warning) {
      warnings.add(warning);
    }
  }
}
