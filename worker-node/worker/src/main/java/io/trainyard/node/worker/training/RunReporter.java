package io.trainyard.node.worker.training;

import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.internal.text.Sentences;
import io.trainyard.contract.run.ComputerWork;
import io.trainyard.contract.run.EncodingProgress;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.RunWorkers;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.data.threads.ComputeThreads;
import io.trainyard.engine.targets.EvaluationResult;
import io.trainyard.engine.train.EarlyStopReport;
import io.trainyard.engine.train.EpochReport;
import io.trainyard.engine.train.IterationReport;
import io.trainyard.node.worker.AttemptSpec;
import io.trainyard.node.worker.TrainingSessionListener.SessionOutcome;
import io.trainyard.node.worker.WorkerLoadMeter;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Reports what an attempt does: metrics go to Kafka, lines to the log, and progress to the
 * heartbeat. The training thread calls it, but any thread may call {@link #progress} and {@link
 * #score}.
 */
final class RunReporter {
  /** From this number on, stale results cost a notable part of the accuracy. */
  private static final int MANY_WORKERS = 4;

  private static final Logger LOG = LoggerFactory.getLogger("run");

  private static final MathContext RATE_DIGITS = new MathContext(3);

  private final AttemptSpec attemptSpec;
  private final String workerId;
  private final Consumer<Metric> metrics;
  private final Clock clock;
  private final LongSupplier nanoTime;
  private final WorkerLoadMeter load = new WorkerLoadMeter();
  private long metricSequence;
  private int mostAdaptiveWorkers = 1;
  private Instant lastPointTime = Instant.MIN;
  private RunWorkers workers = RunWorkers.unlimited(1, 0, List.of());
  private @Nullable RunWorkers unsentWorkers;
  private volatile RunProgress progress;
  private volatile @Nullable Score score;
  private Supplier<List<ComputerWork>> computers = List::of;

  // Other threads see these values only through the field progress.
  private RunProgress.Phase phase = RunProgress.Phase.LOADING;
  private int epoch;
  private int epochs;
  private long iteration;
  private long totalIterations;
  private @Nullable Double loss;
  private @Nullable Double itemsPerSecond;

  RunReporter(
      AttemptSpec attemptSpec,
      String workerId,
      Consumer<Metric> metrics,
      Clock clock,
      LongSupplier nanoTime) {
    this.attemptSpec = attemptSpec;
    this.workerId = workerId;
    this.metrics = metrics;
    this.clock = clock;
    this.nanoTime = nanoTime;
    this.epochs = attemptSpec.training().hyperparameters().epochs();
    this.progress = currentProgress();
  }

  RunProgress progress() {
    return progress.withThreads(ComputeThreads.shared().allowed());
  }

  /** Returns the validation score of the last epoch, or null before the first validation. */
  @Nullable Score score() {
    return score;
  }

  /** Sets the progress to that of the state from which the attempt starts. */
  void startFrom(int epochsDone, long iterationsDone) {
    epoch = epochsDone;
    epochs = Math.max(epochsDone, epochs);
    iteration = iterationsDone;
    loss = null;
    itemsPerSecond = null;
    progress = currentProgress();
  }

  void enterPhase(RunProgress.Phase next) {
    phase = next;
    progress = currentProgress();
  }

  /** Shows the progress of the encoding, until the attempt enters its next phase. */
  void encoding(EncodingProgress encoded) {
    progress = progress.withEncoding(encoded);
  }

  private RunProgress currentProgress() {
    boolean trains = phase == RunProgress.Phase.TRAINING || phase == RunProgress.Phase.VALIDATING;
    return new RunProgress(
        attemptSpec.runId(),
        attemptSpec.attempt(),
        phase,
        epoch,
        epochs,
        iteration,
        totalIterations,
        loss,
        itemsPerSecond,
        trains ? shownWorkers() : null,
        /* workerLimit= */ null,
        /* encoding= */ null,
        Score.errorOf(score),
        null);
  }

  /** Adds what each computer has done to the progress. Only the training thread asks for it. */
  void showComputers(Supplier<List<ComputerWork>> source) {
    computers = source;
  }

  /** Returns null for a run on one worker, unless other computers wait for data or are unused. */
  private @Nullable RunWorkers shownWorkers() {
    List<ComputerWork> work = computers.get();
    boolean unused = work.stream().anyMatch(computer -> computer.released() != null);
    return workers.count() > 1 || workers.limit() != null || unused
        ? new RunWorkers(
            workers.count(), workers.exchangeShare(), workers.speeds(), workers.limit(), work)
        : null;
  }

  /** Records the throughput of each worker, for the next progress and the next metric. */
  void workersMeasured(RunWorkers measured) {
    workers = measured;
    unsentWorkers = measured.count() == 1 ? null : measured;
  }

  /**
   * Records the throughput of adaptive helpers, and logs once that the model is not reproducible
   * with them, and once that many of them cost accuracy, unless the run has more epochs for that.
   */
  void workersAdapted(RunWorkers measured) {
    if (mostAdaptiveWorkers == 1 && measured.count() > 1) {
      info(
          "other computers help according to their speed, so the model differs a little from run to run");
    }
    if (mostAdaptiveWorkers < MANY_WORKERS
        && measured.count() >= MANY_WORKERS
        && !hasMoreEpochs()) {
      warn(
          "with so many computers, the model can be up to three points less accurate than on one; more epochs make up for a part of that");
    }
    mostAdaptiveWorkers = Math.max(mostAdaptiveWorkers, measured.count());
    workersMeasured(measured);
  }

  private boolean hasMoreEpochs() {
    return Stream.ofNullable(attemptSpec.training().choice())
        .flatMap(choice -> choice.codedReasons().stream())
        .anyMatch(reason -> reason.code().equals(ReasonCode.SHARED_EPOCHS.name()));
  }

  /** Updates the progress, and sends a metric with the same values. */
  void iterationDone(IterationReport report, @Nullable List<Finding> findings) {
    epoch = report.epoch();
    epochs = report.epochs();
    iteration = report.iteration();
    totalIterations = report.totalIterations();
    loss = report.loss();
    itemsPerSecond = report.itemsPerSecond();
    enterPhase(RunProgress.Phase.TRAINING);
    Instant trainedAt = clock.instant().minus(report.age());
    lastPointTime = trainedAt.isAfter(lastPointTime) ? trainedAt : lastPointTime;
    metrics.accept(
        new Metric.Iteration(
            attemptSpec.runId(),
            attemptSpec.attempt(),
            ++metricSequence,
            workerId,
            report.epoch(),
            report.epochs(),
            report.iteration(),
            report.totalIterations(),
            report.loss(),
            report.itemsPerSecond(),
            lastPointTime,
            workers.count() == 1 ? null : workers.count(),
            rounded(Score.accuracyOf(report.score())),
            load.measure(nanoTime.getAsLong()),
            unsentWorkers,
            new BigDecimal(report.learningRate(), RATE_DIGITS).doubleValue(),
            report.network(),
            findings,
            null));
    unsentWorkers = null;
  }

  /** Rounds to four decimals, which is enough for a chart and keeps each metric short. */
  private static @Nullable Double rounded(@Nullable Double value) {
    return value == null ? null : Math.round(value * 1e4) / 1e4;
  }

  /** Formats a score for the log, such as {@code accuracy 98.71 %}. */
  static String text(Score score) {
    return score.metric().isShare()
        ? String.format(Locale.ROOT, "%s %.2f %%", name(score.metric()), 100 * score.value())
        : String.format(Locale.ROOT, "%s %.4f", score.metric().word(), score.value());
  }

  void epochDone(EpochReport report) {
    score = report.validation().map(EvaluationResult::score).orElse(null);
    metrics.accept(
        new Metric.Epoch(
            attemptSpec.runId(),
            attemptSpec.attempt(),
            ++metricSequence,
            workerId,
            report.epoch(),
            report.epochs(),
            report.iteration(),
            report.trainLoss(),
            report.validation().map(EvaluationResult::loss).orElse(null),
            Score.accuracyOf(score),
            report.seconds(),
            report.itemsPerSecond(),
            clock.instant(),
            Score.errorOf(score)));
  }

  /** Shortens the planned epochs and iterations to those that were done, and logs the reason. */
  void stoppedEarly(EarlyStopReport stop) {
    epoch = stop.epoch();
    epochs = epoch;
    iteration = stop.iteration();
    totalIterations = iteration;
    progress = currentProgress();
    info(
        String.format(
            Locale.ROOT,
            "stopped early after epoch %d of %d: the validation %s has not improved since"
                + " epoch %d",
            stop.epoch(),
            stop.planned(),
            name(stop.metric()),
            stop.lastImprovement()));
  }

  void logOutcome(SessionOutcome outcome) {
    switch (outcome) {
      case SessionOutcome.Finished finished -> info("test " + text(finished.result().testScore()));
      case SessionOutcome.PermanentFailure failure -> log(Level.ERROR, failure.error().message());
      case SessionOutcome.TemporaryFailure failure -> warn(failure.error().message());
      default -> info("stopped after iteration " + outcome.lastIteration());
    }
  }

  /** Logs a line that belongs to the run. */
  void info(String message) {
    log(Level.INFO, message);
  }

  void warn(String message) {
    log(Level.WARN, message);
  }

  private void log(Level level, String message) {
    LOG.atLevel(level)
        .addKeyValue("runId", attemptSpec.runId())
        .addKeyValue("attempt", attemptSpec.attempt())
        .log("{}", message);
  }

  private static String name(ScoreMetric metric) {
    return Sentences.PLAIN.get("metric." + metric);
  }
}
