package io.trainyard.node.simulation;

import io.trainyard.contract.journal.StreamPosition;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.RunError;
import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.RunWorkers;
import io.trainyard.contract.run.Steering;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.engine.train.parallel.Round;
import io.trainyard.node.helper.BatchingConfig;
import io.trainyard.node.helper.ExchangeKeys;
import io.trainyard.node.helper.FixedHelperCoordinator;
import io.trainyard.node.helper.ledger.WorkLedger;
import io.trainyard.node.run.EndReasons;
import io.trainyard.node.testing.SampleRecords;
import io.trainyard.node.worker.AttemptSpec;
import io.trainyard.node.worker.TrainingSession;
import io.trainyard.node.worker.TrainingSessionListener;
import io.trainyard.node.worker.TrainingSessionListener.SessionOutcome;
import io.trainyard.store.cache.WorkerExchange;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the training of one attempt in virtual time, with the same behaviour towards the worker
 * as the real one.
 */
final class SeededTrainingSession implements TrainingSession {
  private static final StreamPosition START = new StreamPosition(0, 0);
  private static final Duration STORE_RETRY = Duration.ofMillis(500);
  private static final int SAVE_EVERY = 4;
  private static final int MAX_WORKERS = 4;

  private final AttemptSpec attemptSpec;
  private final TrainingSessionListener listener;
  private final VirtualProcess process;
  private final VirtualWeightsStore store;
  private final SentMetrics metrics;
  private final Random random;
  private final Learning learning;
  private final int shares;
  private @Nullable FixedHelperCoordinator helpers;
  private @Nullable SimulatedRounds rounds;
  private @Nullable RunWorkers workers;
  private List<Steering> pending = List.of();
  private VirtualWeights weights;
  private long steps;
  private boolean waiting = true;
  private boolean stopped;
  private boolean stopAtOnce;
  private boolean needsStore;
  private boolean saveFirst;
  private boolean saving;
  private boolean suspended;
  private boolean hangs;
  private boolean ended;
  private @Nullable RunError failure;

  /**
   * How a worker learns.
   *
   * @param iteration its duration with this number of shares
   */
  record Learning(
      VirtualThread thread,
      WorkerExchange exchange,
      IntFunction<Duration> iteration,
      String workerId) {}

  SeededTrainingSession(
      AttemptSpec attemptSpec,
      TrainingSessionListener listener,
      VirtualProcess process,
      SimulatedCluster cluster,
      Learning learning) {
    this.attemptSpec = attemptSpec;
    this.listener = listener;
    this.process = process;
    this.store = cluster.store();
    this.metrics = cluster.metrics();
    this.random = cluster.random();
    this.learning = learning;
    Integer wanted = attemptSpec.spec().training().workers();
    // Shares that follow the speed are not repeatable, so the invariants could not check them.
    this.shares = wanted == null ? MAX_WORKERS : wanted;
    this.weights =
        VirtualWeights.fresh(
            attemptSpec.runId(), attemptSpec.spec().training().hyperparameters().learningRate());
  }

  /** Continues from the newest intact checkpoint. */
  void prepare() {
    if (stopped) {
      end(new SessionOutcome.Stopped(0));
      return;
    }
    if (awaitsStore(this::prepare)) {
      return;
    }
    attemptSpec.checkpoints().stream()
        .flatMap(checkpoint -> store.read(checkpoint).stream())
        .findFirst()
        .ifPresent(found -> weights = found);
    pending = attemptSpec.steering().stream().filter(request -> !request.applied()).toList();
    listener.ready(new TrainingSessionListener.TrainingStart(weights.iteration(), START, START));
  }

  /** Whether the store is unavailable; if so, tries again later. */
  private boolean awaitsStore(Runnable then) {
    needsStore = store.isUnavailable();
    if (needsStore) {
      after(STORE_RETRY, then);
    }
    return needsStore;
  }

  /** Everything that may wait for other workers runs on the training thread. */
  private void after(Duration delay, Runnable task) {
    process.after(delay, isAlone() ? task : () -> learning.thread().execute(task));
  }

  private boolean isAlone() {
    return shares == 1;
  }

  @Override
  public void begin() {
    waiting = false;
    after(Duration.ofMillis(200 + random.nextInt(800)), this::step);
  }

  private void step() {
    if (ended || hangs) {
      return;
    }
    if (store.mustFail(attemptSpec.runId())) {
      failTemporarily();
    }
    if (stopped) {
      saveAndEnd();
    } else if (failure != null) {
      end(new SessionOutcome.TemporaryFailure(failure, weights.iteration()));
    } else if (!listener.mayTrain()) {
      suspended = true;
    } else if (position().isEpochsEnd() && awaitsStore(this::step)) {
      // Waits for the next chunks, or to store the model.
    } else if (weights.iteration() >= position().lastIteration()) {
      succeed();
    } else {
      learnRound();
      after(isAlone() ? learning.iteration().apply(1) : Duration.ZERO, this::step);
    }
  }

  private VirtualPosition position() {
    return new VirtualPosition(attemptSpec, weights);
  }

  private void learnRound() {
    steer();
    SimulatedRounds learner = rounds;
    if (learner == null) {
      learner = openRounds();
    }
    learner
        .learn(weights, attemptSpec.steering(), this::isStoppedWithinRound)
        .ifPresent(this::learned);
  }

  private SimulatedRounds openRounds() {
    FixedHelperCoordinator opened =
        new FixedHelperCoordinator(
            learning.exchange(),
            new ExchangeKeys(attemptSpec.runId(), attemptSpec.attempt()),
            shares,
            new WorkLedger(learning.workerId(), id -> id, line -> {}),
            new BatchingConfig(1, 0),
            now -> workers = now,
            process::nanoTime);
    SimulatedRounds created = new SimulatedRounds(opened, this::compute, process::nanoTime);
    helpers = opened;
    rounds = created;
    return created;
  }

  /** The steps of a run with one worker have their distance in time already. */
  private void compute(Round round) {
    if (!isAlone()) {
      learning.thread().sleep(learning.iteration().apply(round.shardCount()));
    }
  }

  /** Blocks while the worker must not train. */
  private boolean isStoppedWithinRound() {
    steps++;
    while (hangs || (!stopped && !listener.mayTrain())) {
      learning.thread().sleep(STORE_RETRY);
    }
    return stopped || failure != null;
  }

  private void learned(VirtualWeights now) {
    long before = weights.iteration();
    weights = now;
    steps++;
    for (long iteration = before + 1; iteration <= now.iteration(); iteration++) {
      metrics.add(attemptSpec.runId(), attemptSpec.attempt(), iteration);
    }
    boolean epochEnds = position().isEpochsEnd();
    if (epochEnds) {
      listener.epochValidated(
          position().epochsDone(), ScoreMetric.ACCURACY.of(position().validationAccuracy()), 1);
    }
    if (!saving && (epochEnds || before / SAVE_EVERY < now.iteration() / SAVE_EVERY)) {
      save(epochEnds);
    }
  }

  private void steer() {
    for (Steering request : attemptSpec.steering()) {
      if (request.iteration() != null && request.iteration() == weights.iteration()) {
        apply(request);
      }
    }
    for (Steering request : pending) {
      if (weights.set().getOrDefault(request.key(), -1L) < request.request()) {
        apply(request);
        listener.steeringApplied(request.request(), weights.iteration());
      }
    }
  }

  private void apply(Steering request) {
    weights = weights.steered(request);
  }

  private void save(boolean epochEnds) {
    saving = true;
    VirtualWeights copy = weights;
    process.after(
        Duration.ofMillis(100 + random.nextInt(1_500)), () -> storeCheckpoint(copy, epochEnds));
  }

  /** Retries until the store is available or the session has to stop. */
  private void storeCheckpoint(VirtualWeights copy, boolean epochEnds) {
    if (ended || hangs || (store.isUnavailable() && stopAtOnce)) {
      saving = false;
    } else if (store.isUnavailable()) {
      process.after(STORE_RETRY, () -> storeCheckpoint(copy, epochEnds));
    } else {
      String id = store.put(attemptSpec.runId(), attemptSpec.attempt(), copy);
      int epoch = (int) ((copy.iteration() - 1) / SeededTrainingBackend.ITERATIONS_PER_EPOCH) + 1;
      Double accuracy = epochEnds ? Double.valueOf(random.nextDouble()) : null;
      saving = false;
      listener.checkpointSaved(
          new Checkpoint(id, 1, epoch, copy.iteration(), accuracy, null, null));
    }
  }

  private void saveAndEnd() {
    if (saving) {
      after(Duration.ofMillis(100), this::step);
    } else if (saveFirst && weights.iteration() > 0) {
      saveFirst = false;
      save(false);
      after(Duration.ofMillis(100), this::step);
    } else {
      end(new SessionOutcome.Stopped(weights.iteration()));
    }
  }

  private void succeed() {
    end(new SessionOutcome.Finished(position().result()));
  }

  private void end(SessionOutcome sessionOutcome) {
    if (!ended) {
      ended = true;
      if (helpers != null) {
        helpers.close();
      }
      listener.ended(sessionOutcome);
    }
  }

  /** The training thread hangs while the process keeps running. */
  void hang() {
    hangs = true;
  }

  /** Fails with an error that may not occur again. */
  void failTemporarily() {
    failure = RunError.of(EndReasons.INTERNAL, "something broke");
  }

  @Override
  public void stop() {
    stopped = true;
    stopAtOnce = true;
    saveFirst = false;
    continueIfSuspended();
  }

  @Override
  public void saveAndStop() {
    if (!stopped) {
      stopped = true;
      saveFirst = true;
      continueIfSuspended();
    }
  }

  @Override
  public void recheckPermission() {
    continueIfSuspended();
  }

  private void continueIfSuspended() {
    if (suspended) {
      suspended = false;
      after(Duration.ofMillis(1), this::step);
    } else if (waiting && stopped && !hangs) {
      process.after(
          Duration.ofMillis(1), () -> end(new SessionOutcome.Stopped(weights.iteration())));
    }
  }

  @Override
  public void steer(List<Steering> requests) {
    pending = List.copyOf(requests);
  }

  @Override
  public RunProgress progress() {
    return SampleRecords.runProgress(
        attemptSpec.runId(),
        attemptSpec.attempt(),
        RunProgress.Phase.TRAINING,
        position().epochsDone() + 1,
        (int) (position().total() / SeededTrainingBackend.ITERATIONS_PER_EPOCH),
        weights.iteration(),
        position().total(),
        null,
        null,
        workers);
  }

  @Override
  public Duration cpuTime() {
    return Duration.ZERO;
  }

  @Override
  public long steps() {
    return steps;
  }

  @Override
  public boolean isWaiting() {
    return waiting || (!hangs && (needsStore || (saving && store.isUnavailable())));
  }

  /** Whether the session has ended. */
  boolean hasEnded() {
    return ended;
  }

  AttemptSpec assignment() {
    return Objects.requireNonNull(attemptSpec);
  }
}
