package io.trainyard.node.worker.training;

import io.trainyard.contract.internal.text.TimeText;
import io.trainyard.contract.run.TrainingSpec;
import io.trainyard.engine.train.Trainer;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.TrainingListener;
import io.trainyard.engine.train.TrainingOutcome;
import io.trainyard.engine.train.budget.TrainingBudget;
import io.trainyard.engine.train.folds.FoldTrainer;
import io.trainyard.engine.train.folds.FoldWorkers;
import io.trainyard.engine.train.parallel.HelperWorkers;
import io.trainyard.node.choice.TimeBudget;
import io.trainyard.node.choice.TrainingData;
import io.trainyard.node.choice.WorkerLimit;
import io.trainyard.node.helper.BatchingConfig;
import io.trainyard.node.helper.ExchangeKeys;
import io.trainyard.node.helper.FixedHelperCoordinator;
import io.trainyard.node.helper.JobBoard;
import io.trainyard.node.helper.OwnerFoldJobs;
import io.trainyard.node.helper.adaptive.AdaptiveHelperCoordinator;
import io.trainyard.node.helper.adaptive.HelperPredictions;
import io.trainyard.node.helper.ledger.WorkLedger;
import io.trainyard.node.worker.AttemptSpec;
import io.trainyard.store.cache.WorkerExchange;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Runs the training loop of an attempt with the right kind of helpers: none, {@link
 * FixedHelperCoordinator}, {@link AdaptiveHelperCoordinator}, or helpers for folds. It blocks until
 * the training ends.
 */
record AttemptTrainer(
    AttemptSpec attemptSpec,
    EngineTrainingBackend.TrainingResources resources,
    WorkLedger ledger,
    RunReporter reporter,
    TrainingControl control) {
  private static final Trainer TRAINER = new Trainer(System::nanoTime);

  /** Adds the time budget of the run, if it has one. */
  static TrainingJob withBudget(
      TrainingJob job, TrainingSpec run, TrainingData data, double loadSeconds) {
    long seconds = TimeText.secondsOf(run.hyperparameters());
    return seconds == 0
        ? job
        : job.withBudget(
            new TrainingBudget((double) seconds, loadSeconds, TimeBudget.maxEpochs(run, data)));
  }

  TrainingOutcome train(TrainingJob job, TrainingListener listener, HelperPredictions predictions)
      throws IOException {
    if (job.hyperparameters().folds() > 1) {
      return trainFolds(job, listener);
    }
    WorkerLimit limit = limit(job);
    WorkerExchange exchange = resources.exchange();
    ExchangeKeys keys = new ExchangeKeys(attemptSpec.runId(), attemptSpec.attempt());
    if (limit.fixed()) {
      try (FixedHelperCoordinator helpers =
          new FixedHelperCoordinator(
              exchange,
              keys,
              limit.max(),
              ledger,
              BatchingConfig.of(job),
              reporter::workersMeasured,
              System::nanoTime)) {
        return train(job, listener, helpers);
      }
    }
    if (!exchange.reachesOthers()) {
      return train(job, listener, HelperWorkers.NONE);
    }
    try (AdaptiveHelperCoordinator helpers =
        new AdaptiveHelperCoordinator(
            exchange,
            keys,
            job,
            limit.max(),
            predictions,
            ledger,
            reporter::workersAdapted,
            System::nanoTime)) {
      return train(job, listener, HelperWorkers.of(helpers));
    }
  }

  private TrainingOutcome train(TrainingJob job, TrainingListener listener, HelperWorkers helpers)
      throws IOException {
    return TRAINER.train(
        job, listener, control::isStopRequested, control::pendingSteering, helpers);
  }

  private TrainingOutcome trainFolds(TrainingJob job, TrainingListener listener)
      throws IOException {
    FoldTrainer trainer = new FoldTrainer(job, resources.workerId(), System::nanoTime);
    reporter.info(
        "trains " + job.hyperparameters().folds() + " folds; the figures are their means");
    Integer requested = requestedWorkers();
    JobBoard board = new RunDatasets(resources).board(attemptSpec.runId(), attemptSpec.attempt());
    try (FoldWorkers workers =
        !resources.exchange().reachesOthers()
                || (requested == null ? trainer.isShort() : requested == 1)
            ? FoldWorkers.local(trainer)
            : new OwnerFoldJobs(
                board.ofFolds(), trainer, ledger, reporter::workersMeasured, System::nanoTime)) {
      return TRAINER.trainFolds(
          job, listener, control::isStopRequested, control::pendingSteering, trainer, workers);
    }
  }

  private WorkerLimit limit(TrainingJob job) {
    Integer requested = requestedWorkers();
    WorkerLimit limit = WorkerLimit.of(requested, job);
    if (requested != null && limit.max() < requested) {
      reporter.warn(
          "learns on "
              + limit.max()
              + " of "
              + requested
              + " workers: each needs an item of a batch, and room in Redis for its network");
    }
    return limit;
  }

  /**
   * Returns the value of {@code --workers}. It applies even where no helper can exist, because it
   * decides how batches are sharded, and so the exact model.
   */
  private @Nullable Integer requestedWorkers() {
    Integer requested = attemptSpec.training().workers();
    if (requested != null && requested > 1 && !resources.exchange().reachesOthers()) {
      reporter.info(
          "one worker trains on all cores of this computer; several workers need the cluster");
    }
    return requested;
  }
}
