package io.trainyard.engine.train.folds;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.engine.train.EarlyStoppingMonitor;
import io.trainyard.engine.train.LossCurve;
import io.trainyard.engine.train.PhaseTimer;
import io.trainyard.engine.train.ProgressTracker;
import io.trainyard.engine.train.RunningTraining;
import io.trainyard.engine.train.SteeringSource;
import io.trainyard.engine.train.StopSignal;
import io.trainyard.engine.train.Stopwatch;
import io.trainyard.engine.train.SuspensionTimer;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.TrainingListener;
import io.trainyard.engine.train.TrainingOutcome;
import io.trainyard.engine.train.TrainingPhase;
import io.trainyard.engine.train.TrainingProgress;
import io.trainyard.engine.train.TrainingSnapshot;
import io.trainyard.engine.train.parallel.BatchMetrics;
import io.trainyard.engine.train.parallel.HelperWorkers;
import io.trainyard.engine.train.parallel.WorkerCountHistory;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a k-fold cross-validation on the calling thread. The {@link FoldPlan} cuts it into segments,
 * the {@link FoldQueue} has workers train every fold for each segment, and the {@link FoldEnsemble}
 * builds and tests the model.
 *
 * <p>The listener sees one training, whose metrics are the means over the folds. Steering and
 * checkpoints happen only between segments.
 */
public final class CrossValidationLoop implements RunningTraining {
  /**
   * With more parameters in all folds, the heap has no room for starting the next segment early.
   */
  private static final long MAX_PARAMETERS_AHEAD = FoldTrainer.MAX_PARAMETERS / 2;

  private final TrainingJob job;
  private final TrainingListener listener;
  private final SuspensionTimer stopSignal;
  private final FoldTrainer trainer;
  private final FoldQueue queue;
  private final LossCurve curve;
  private final EarlyStoppingMonitor earlyStopping;
  private final ProgressTracker tracker;
  private final WorkerCountHistory workers;
  private final FallbackFolds fallback;
  private final Stopwatch stopwatch;
  private final PhaseTimer timer;
  private final Set<TrainingListener.Warning> warned = new HashSet<>();
  private List<FoldState> folds = List.of();
  private Set<String> lastWorkers = Set.of();
  private double epochSeconds;

  public CrossValidationLoop(
      TrainingJob job,
      TrainingListener listener,
      StopSignal stop,
      SteeringSource steering,
      FoldTrainer trainer,
      FoldWorkers others,
      LongSupplier ticker) {
    TrainingProgress from = job.startProgress();
    this.job = job;
    this.listener = listener;
    this.stopSignal = new SuspensionTimer(stop, ticker);
    this.trainer = trainer;
    this.queue = new FoldQueue(trainer, others);
    this.curve = new LossCurve(trainer.plan().items(), trainer.plan().batchSize());
    this.earlyStopping = new EarlyStoppingMonitor(job, null);
    this.tracker =
        new ProgressTracker(job, earlyStopping, curve, listener, steering, Optional.empty());
    this.workers = new WorkerCountHistory(HelperWorkers.NONE, from.workers());
    this.fallback = new FallbackFolds(job);
    this.stopwatch = new Stopwatch(stopSignal::activeNanos, 0);
    this.timer = new PhaseTimer(ticker);
    this.epochSeconds = from.epoch().seconds();
  }

  @Override
  public TrainingProgress progress() {
    double seconds = job.startProgress().seconds() + timer.seconds(TrainingPhase.TRAIN);
    return tracker.progress(epochSeconds, seconds, workers.changes());
  }

  @Override
  public Hyperparameters hyperparameters() {
    return tracker.hyperparameters();
  }

  @Override
  public TrainingSnapshot copyState() {
    return FoldState.join(folds, progress());
  }

  @Override
  public void release() {
    folds = List.of();
  }

  public TrainingOutcome run() throws IOException {
    TrainingProgress.Divergence before = job.startProgress().divergence();
    if (before != null) {
      return TrainingOutcome.Diverged.again(
          before, hyperparameters().learningRate(), job.resumeFrom().orElseThrow());
    }
    job.resumeFrom().ifPresent(this::restore);
    listener.phaseStarted(TrainingPhase.TRAIN);
    while (tracker.hasNextEpoch()) {
      Optional<TrainingOutcome> outcome = trainSegment();
      if (outcome.isPresent()) {
        tracker.completeCurve();
        return outcome.get();
      }
    }
    queue.end();
    tracker.reportIfStoppedEarly(job.layout().target().metric());
    return test();
  }

  private void restore(TrainingSnapshot state) {
    folds = FoldState.split(state, trainer);
    state.network().release();
    fallback.offer(folds, progress());
  }

  /** Returns an outcome only if the training ended within the segment. */
  private Optional<TrainingOutcome> trainSegment() throws IOException {
    if (isStopped()) {
      return Optional.of(new TrainingOutcome.Stopped(this));
    }
    var _ = tracker.applySteering();
    FoldJob.Segment segment = segmentFrom(tracker.position(), tracker.iterationsUntilSteering());
    stopwatch.reset();
    stopwatch.start();
    // A segment can have hundreds of epochs, so a user's stop drops it.
    BooleanSupplier abandoned = () -> isStopped() || tracker.stopsBetweenEpochs();
    Optional<List<FoldResult>> results =
        queue.finish(folds, segment, likelyAfter(segment), abandoned);
    stopwatch.stop();
    if (results.isPresent()) {
      return accept(segment, results.get());
    }
    return tracker.stopsBetweenEpochs()
        ? Optional.empty()
        : Optional.of(new TrainingOutcome.Stopped(this));
  }

  private boolean isStopped() {
    listener.stepDone(TrainingPhase.TRAIN);
    return stopSignal.isStopRequested();
  }

  /**
   * A segment ends where early stopping could end the training, so that no fold trains too long.
   */
  private FoldJob.Segment segmentFrom(long from, long maxIterations) {
    Hyperparameters now = hyperparameters();
    long last =
        Math.min(
            now.epochs(), earlyStopping.earliestStop(tracker.epochsDone()).orElse(now.epochs()));
    long iterations = Math.min(maxIterations, trainer.plan().end(from, last) - from);
    return new FoldJob.Segment(from, from + iterations, now.epochs(), now.learningRate());
  }

  private FoldJob.@Nullable Segment likelyAfter(FoldJob.Segment segment) {
    FoldJob.Segment next = segmentFrom(segment.to(), Long.MAX_VALUE);
    boolean predictable = earlyStopping.earliestStop(tracker.epochsDone()).isEmpty();
    boolean fits = trainer.folds().size() * job.layout().parameterCount() <= MAX_PARAMETERS_AHEAD;
    boolean ends = segment.to() == segment.epochs() * trainer.plan().iterationsPerEpoch();
    return predictable && fits && !ends ? next : null;
  }

  private Optional<TrainingOutcome> accept(FoldJob.Segment segment, List<FoldResult> results) {
    List<FoldResult.Report> reports = results.stream().map(FoldResult::report).toList();
    reports.forEach(it -> it.warnings().stream().filter(warned::add).forEach(listener::warn));
    Optional<FoldResult.Report> diverged =
        reports.stream()
            .filter(report -> report.divergedLoss() != null)
            .min(Comparator.comparingInt(report -> report.steps().size()));
    if (diverged.isPresent()) {
      return Optional.of(
          diverged(
              tracker.iteration() + Math.max(1, diverged.get().steps().size()),
              Double.parseDouble(Objects.requireNonNull(diverged.get().divergedLoss()))));
    }
    folds = results.stream().map(result -> Objects.requireNonNull(result.end())).toList();
    countWorkers(reports);
    count(new FoldMeans(trainer, segment, reports), stopwatch.seconds());
    fallback.offer(folds, progress());
    listener.checkpointPossible(this, tracker.epoch().iterations() == 0);
    return Optional.empty();
  }

  /** Counts the workers of the last two segments, because a worker may get no job in one. */
  private void countWorkers(List<FoldResult.Report> reports) {
    Set<String> now = reports.stream().map(FoldResult.Report::worker).collect(Collectors.toSet());
    workers.record(
        tracker.iteration(),
        (int) Stream.concat(now.stream(), lastWorkers.stream()).distinct().count());
    lastWorkers = now;
  }

  private void count(FoldMeans means, double seconds) {
    long from = means.segment().from();
    List<BatchMetrics> batches =
        LongStream.range(from, means.segment().to()).mapToObj(means::batchAt).toList();
    timer.add(TrainingPhase.TRAIN, Math.round(seconds * 1e9));
    curve.startAt(0);
    curve.roundEnded(batches, seconds);
    int epochs = 0;
    for (BatchMetrics batch : batches) {
      means.layersAt(tracker.position()).ifPresent(tracker::addSample);
      tracker.addBatch(batch);
      epochSeconds += seconds / batches.size();
      if (tracker.iterationsLeftInEpoch() == 0) {
        tracker.endEpoch(Optional.of(means.validation(epochs++)), epochSeconds);
        epochSeconds = 0;
      }
    }
  }

  private TrainingOutcome test() throws IOException {
    FoldEnsemble model = new FoldEnsemble(job, trainer.folds(), folds);
    if (model.bestEpoch().filter(best -> best < tracker.epochsDone()).isPresent()) {
      listener.beforeBestEpochRestored(this);
    }
    listener.phaseStarted(TrainingPhase.TEST);
    Optional<TrainingOutcome.Finished> finished = model.test(this, listener, stopSignal, timer);
    if (finished.isPresent() && finished.get().test().hasDiverged()) {
      finished.get().release();
      return diverged(tracker.iteration(), finished.get().test().loss());
    }
    return finished.isPresent() ? finished.get() : new TrainingOutcome.Stopped(this);
  }

  private TrainingOutcome diverged(long iteration, double loss) {
    return new TrainingOutcome.Diverged(
        iteration,
        loss,
        hyperparameters().learningRate(),
        fallback.afterDivergence(tracker, iteration, loss));
  }
}
