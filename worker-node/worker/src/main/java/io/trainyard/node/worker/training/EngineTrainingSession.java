package io.trainyard.node.worker.training;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.RunError;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.Steering;
import io.trainyard.data.item.Split;
import io.trainyard.data.threads.ComputeThreads;
import io.trainyard.engine.assessment.DataChanges;
import io.trainyard.engine.assessment.DatasetLabels;
import io.trainyard.engine.diagnosis.Diagnosis;
import io.trainyard.engine.model.ModelProvenance;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.TrainingOutcome;
import io.trainyard.node.choice.TrainingData;
import io.trainyard.node.dataset.loading.LoadedDataset;
import io.trainyard.node.dataset.stored.DatasetFlaws;
import io.trainyard.node.dataset.stored.OriginalLabels;
import io.trainyard.node.embedding.CopiedEmbeddingRows;
import io.trainyard.node.helper.ExchangeKeys;
import io.trainyard.node.helper.JobBoard;
import io.trainyard.node.helper.adaptive.HelperPredictions;
import io.trainyard.node.helper.ledger.WorkLedger;
import io.trainyard.node.worker.AttemptSpec;
import io.trainyard.node.worker.TrainingSession;
import io.trainyard.node.worker.TrainingSessionListener;
import io.trainyard.node.worker.TrainingSessionListener.SessionOutcome;
import io.trainyard.node.worker.TrainingSessionListener.TrainingStart;
import io.trainyard.store.blob.EmbeddingTable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes one attempt, from finding its starting state to storing its model. {@link #run} executes
 * on the training thread, and any thread may call the other methods.
 */
final class EngineTrainingSession implements TrainingSession, Runnable {
  private static final Logger LOG = LoggerFactory.getLogger(EngineTrainingSession.class);
  private static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(2);
  private static final double NANOS_PER_SECOND = 1e9;

  private final AttemptSpec attemptSpec;
  private final TrainingSessionListener listener;
  private final EngineTrainingBackend.TrainingResources resources;
  private final RunReporter reporter;
  private final WorkLedger ledger;
  private final TrainingControl control;

  private final TrainingThreads threads = new TrainingThreads();

  EngineTrainingSession(
      AttemptSpec attemptSpec,
      TrainingSessionListener listener,
      EngineTrainingBackend.TrainingResources resources) {
    this.attemptSpec = attemptSpec;
    this.listener = listener;
    this.resources = resources;
    this.control = new TrainingControl(listener::mayTrain);
    this.reporter =
        new RunReporter(
            attemptSpec,
            resources.workerId(),
            resources.telemetry()::sendMetric,
            resources.clock(),
            System::nanoTime);
    this.ledger = new WorkLedger(resources.workerId(), resources.computers()::of, reporter::info);
    reporter.showComputers(ledger::computers);
  }

  @Override
  public void begin() {
    control.begin();
  }

  @Override
  public void stop() {
    control.stop(TrainingControl.StopMode.IMMEDIATE);
  }

  @Override
  public void saveAndStop() {
    control.stop(TrainingControl.StopMode.AFTER_SAVE);
  }

  @Override
  public void recheckPermission() {
    control.recheckPermission();
  }

  @Override
  public void steer(List<Steering> pending) {
    control.steer(pending);
  }

  @Override
  public RunProgress progress() {
    return reporter.progress();
  }

  @Override
  public Duration cpuTime() {
    return threads.cpuTime();
  }

  @Override
  public long steps() {
    return control.steps();
  }

  @Override
  public boolean isWaiting() {
    return control.isWaiting();
  }

  @Override
  public void run() {
    RunMeters meters = new RunMeters(resources.meters(), attemptSpec, reporter);
    SessionOutcome outcome;
    try {
      outcome = execute();
    } catch (TrainingStoppedException e) {
      outcome = new SessionOutcome.Stopped(reporter.progress().iteration());
    } catch (IOException
        | RuntimeException
        | OutOfMemoryError
        | LinkageError
        | StackOverflowError e) {
      LOG.debug("a training failed", e);
      outcome = FailureClassifier.classify(e, reporter.progress().iteration());
    }
    meters.count(ledger);
    meters.close();
    reporter.logOutcome(outcome);
    flushTelemetry();
    listener.ended(outcome);
  }

  private SessionOutcome execute() throws IOException {
    RunError failure = attemptSpec.failure();
    if (failure != null) {
      announceFailedStart();
      return new SessionOutcome.PermanentFailure(failure, reporter.progress().iteration());
    }
    Prepared prepared;
    try {
      prepared = prepare();
    } catch (TrainingStoppedException e) {
      throw e;
    } catch (RuntimeException e) {
      if (FailureClassifier.isPermanent(e)) {
        announceFailedStart();
      }
      throw e;
    }
    announceStart(prepared.startingState().epochsDone(), prepared.startingState().iteration());
    ModelProvenance submitted = prepared.provenance();
    if (submitted.hyperparameters().fineTunes()) {
      FineTuningData.requireSuitableWorker(
          submitted, prepared.manifest(), resources, attemptSpec.checkpoints().isEmpty());
    }
    try (CopiedEmbeddingRows copied =
        new RunDatasets(resources).copiedEmbeddings(submitted, prepared.manifest())) {
      boolean joined = resources.computers().isJoinedComputer();
      return loadAndTrain(
          prepared, joined ? new EmbeddingTable(copied) : resources.blobs().embeddings());
    }
  }

  private SessionOutcome loadAndTrain(Prepared prepared, EmbeddingTable embeddings)
      throws IOException {
    ModelProvenance submitted = prepared.provenance();
    long start = System.nanoTime();
    LoadedDataset dataset =
        new AttemptDataLoader(attemptSpec, resources, embeddings, ledger, reporter, control)
            .load(submitted);
    TrainingJob baseJob =
        new RunDatasets(resources).job(submitted, dataset, control::retryUntilStop);
    if (submitted.hyperparameters().fineTunes()) {
      return fineTune(prepared, baseJob, start);
    }
    TrainingJob job = prepared.startingState().applyTo(baseJob, attemptSpec.steering());
    return train(
        prepared, job, labels(prepared, baseJob), start, new ModelMaker.Plain(submitted, job));
  }

  private SessionOutcome fineTune(Prepared prepared, TrainingJob frozenJob, long loadStart)
      throws IOException {
    try (FineTuningData data =
            FineTuningData.open(
                prepared.provenance(),
                resources,
                List.of(Split.values()),
                split ->
                    resources.data().chunks(prepared.manifest(), split, control::retryUntilStop),
                control::step);
        FineTuning tuning =
            new FineTuning(
                prepared.provenance(),
                prepared.manifest(),
                frozenJob,
                attemptSpec.continuedEpoch() != null,
                data,
                reporter,
                control)) {
      tuning.noteCutTexts(resources.weights());
      TrainingJob job =
          tuning.job(baseJob -> prepared.startingState().applyTo(baseJob, attemptSpec.steering()));
      return train(prepared, job, labels(prepared, frozenJob), loadStart, tuning);
    }
  }

  private DatasetLabels labels(Prepared prepared, TrainingJob baseJob) {
    List<String> warnings =
        control.retryUntilStop(() -> resources.data().warnings(attemptSpec.datasetId()));
    DatasetFlaws flaws = new DatasetFlaws(prepared.manifest().synthetic(), warnings);
    return new DatasetLabels(baseJob, flaws.rowsWithoutNumber(), flaws.leaks());
  }

  /** What an attempt trains, and the state from which it starts. */
  private record Prepared(
      ModelProvenance provenance, DatasetManifest manifest, StartingState startingState) {}

  private Prepared prepare() {
    attemptSpec.training().hyperparameters().requireKnown();
    DatasetManifest manifest =
        control.retryUntilStop(() -> resources.data().manifest(attemptSpec.datasetId()));
    ModelProvenance submitted =
        RunDatasets.provenance(attemptSpec.training(), attemptSpec.datasetId(), manifest);
    submitted.layout();
    StartingStateFinder finder = new StartingStateFinder(resources.blobs(), manifest.original());
    return new Prepared(
        submitted, manifest, control.retryUntilStop(() -> finder.find(attemptSpec, submitted)));
  }

  /**
   * Appends Started although the training failed, because only a started attempt can end its run
   * with Failed. It names the newest checkpoint, so that none is discarded.
   */
  private void announceFailedStart() {
    attemptSpec.checkpoints().stream()
        .findFirst()
        .ifPresentOrElse(
            newest -> announceStart(newest.epoch(), newest.iteration()), () -> announceStart(0, 0));
  }

  private void announceStart(int epochsDone, long iteration) {
    String runId = attemptSpec.runId();
    reporter.startFrom(epochsDone, iteration);
    listener.ready(
        new TrainingStart(
            iteration,
            control.retryUntilStop(() -> resources.telemetry().metricsPosition(runId)),
            control.retryUntilStop(() -> resources.telemetry().logsPosition(runId))));
    control.awaitBegin();
    int threads = ComputeThreads.shared().limit();
    reporter.info(
        "attempt "
            + attemptSpec.attempt()
            + " runs on "
            + resources.workerId()
            + (threads == 1 ? " with one thread" : " with up to " + threads + " threads")
            + (iteration == 0 ? "" : ", from iteration " + iteration));
  }

  private SessionOutcome train(
      Prepared prepared,
      TrainingJob job,
      DatasetLabels labels,
      long loadStart,
      ModelMaker modelMaker)
      throws IOException {
    TrainingData data = TrainingData.of(attemptSpec.datasetId(), prepared.manifest());
    Hyperparameters usual = data.usualFor(attemptSpec.training());
    Diagnosis diagnosis =
        new Diagnosis(job, usual, data.isQuick(attemptSpec.training()), attemptSpec.failed());
    double loadSeconds = (System.nanoTime() - loadStart) / NANOS_PER_SECOND;
    DataChanges changes =
        new OriginalLabels(resources.data().versions(prepared.manifest(), control::retryUntilStop))
            .changes(attemptSpec.earlier(), control::countStep);
    CheckpointSaver checkpointSaver =
        new CheckpointSaver(
            attemptSpec,
            prepared.provenance(),
            prepared.startingState().iteration(),
            resources,
            saved -> listener.checkpointSaved(saved.outOf(reporter.progress().totalIterations())));
    JobBoard board = new RunDatasets(resources).board(attemptSpec.runId(), attemptSpec.attempt());
    boolean mayGetHelp =
        resources.exchange().reachesOthers()
            && !Objects.equals(attemptSpec.training().workers(), 1);
    HelperPredictions predictions =
        new HelperPredictions(
            resources.exchange(),
            new ExchangeKeys(attemptSpec.runId(), attemptSpec.attempt()),
            modelMaker.wantedPredictions(),
            System::nanoTime);
    AttemptTrees trees = new AttemptTrees(job, board, mayGetHelp, ledger, reporter, control);
    TrainingOutcome outcome;
    try (trees) {
      trees.offer();
      outcome =
          new AttemptTrainer(attemptSpec, resources, ledger, reporter, control)
              .train(
                  AttemptTrainer.withBudget(job, attemptSpec.training(), data, loadSeconds),
                  new EngineTrainingListener(
                      reporter,
                      control,
                      listener,
                      checkpointSaver,
                      new LiveFindings(diagnosis),
                      trees,
                      () -> modelMaker.beforeTest(predictions)),
                  predictions);
    }
    try (predictions) {
      if (outcome instanceof TrainingOutcome.Stopped stopped) {
        return stopped(stopped, checkpointSaver);
      }
      return outcome instanceof TrainingOutcome.Finished finished
          ? finish(
              modelMaker.make(trees.addTo(finished), predictions),
              diagnosis,
              changes,
              labels,
              loadSeconds)
          : diverged((TrainingOutcome.Diverged) outcome, checkpointSaver, usual);
    } finally {
      // Checkpoints that are still being stored have copies.
      outcome.release();
    }
  }

  private SessionOutcome stopped(TrainingOutcome.Stopped stopped, CheckpointSaver checkpointSaver) {
    if (control.stopMode() == TrainingControl.StopMode.AFTER_SAVE) {
      reporter.enterPhase(RunProgress.Phase.SAVING);
      try {
        checkpointSaver.saveNow(stopped.training(), control);
      } catch (TrainingStoppedException e) {
        LOG.warn("stopped before the last checkpoint was stored");
      } catch (RuntimeException e) {
        LOG.warn("the last checkpoint could not be stored", e);
      }
    }
    return new SessionOutcome.Stopped(stopped.iteration());
  }

  private SessionOutcome finish(
      ModelSaver.Candidate candidate,
      Diagnosis diagnosis,
      DataChanges changes,
      DatasetLabels labels,
      double loadSeconds)
      throws IOException {
    ModelAssessor assessor =
        new ModelAssessor(
            diagnosis, resources.weights(), changes, candidate.helperPredictions(), labels);
    reporter.enterPhase(RunProgress.Phase.SAVING);
    try {
      RunResult result =
          new ModelSaver(resources.blobs()::putVerified, assessor)
              .save(attemptSpec, candidate, loadSeconds, control);
      return new SessionOutcome.Finished(result.withComputers(ledger.computers()));
    } finally {
      candidate.model().release();
    }
  }

  private SessionOutcome diverged(
      TrainingOutcome.Diverged diverged, CheckpointSaver saver, Hyperparameters usual) {
    Optional<Long> stored = DivergenceAdvice.storeBest(diverged, saver, reporter, control);
    return new SessionOutcome.PermanentFailure(
        DivergenceAdvice.of(attemptSpec, diverged, stored, usual.learningRate()),
        diverged.iteration());
  }

  /** Sends the last metrics and log lines before the result is announced. */
  private void flushTelemetry() {
    try {
      if (!resources.telemetry().flush(FLUSH_TIMEOUT)) {
        LOG.atWarn()
            .addKeyValue("runId", attemptSpec.runId())
            .log("some metrics or log lines are not sent yet");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
