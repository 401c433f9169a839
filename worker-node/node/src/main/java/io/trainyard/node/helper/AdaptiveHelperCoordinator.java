package io.trainyard.node.helper;

import io.trainyard.contract.run.RunWorkers;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.model.NetworkState;
import io.trainyard.engine.model.TrainableNetwork;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.parallel.AdaptiveHelperWorkers;
import io.trainyard.engine.train.parallel.OwnerSpeed;
import io.trainyard.engine.train.parallel.Round;
import io.trainyard.engine.train.parallel.ShardLimits;
import io.trainyard.engine.train.parallel.ShardMetrics;
import io.trainyard.engine.train.parallel.ShardPlanner;
import io.trainyard.engine.train.parallel.ShardPlanner.Plan;
import io.trainyard.engine.train.parallel.ShardPlanner.WorkerTiming;
import io.trainyard.node.helper.ledger.HelperReleaseReason;
import io.trainyard.node.helper.ledger.RoundThroughput;
import io.trainyard.node.helper.ledger.WorkLedger;
import io.trainyard.store.cache.WorkerExchange;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The owner's side of training without {@code --workers}: each helper gets a shard that fits its
 * measured speed, for as long as it shortens the run. {@link FixedHelperCoordinator} is the
 * counterpart for a fixed number of workers.
 *
 * <p>This class decides to release a helper in two places: {@link #awaitResult} for a late or
 * implausible result, and {@link #releaseUselessHelpers} for a helper that saves no time. Only the
 * training thread uses it.
 */
public final class AdaptiveHelperCoordinator implements AdaptiveHelperWorkers, AutoCloseable {

  /**
   * Networks drift apart fastest early in training, so the first rounds are limited to this length.
   */
  private static final int INITIAL_MAX_ITERATIONS = 20;

  /** The owner trains extra batches only if its shard took longer than this many whole batches. */
  private static final int MIN_SHARD_STEPS_FOR_EXTRA_BATCH = 6;

  private static final long STOP_CHECK_INTERVAL_NANOS = Duration.ofMillis(500).toNanos();

  private final TrainingJob job;
  private final HelpersConnection connection;
  private final AdaptiveHelperRoster roster;
  private final OwnerSpeed ownerSpeed;
  private final HelperPredictions predictions;
  private final WorkLedger ledger;
  private final Consumer<RunWorkers> listener;
  private final LongSupplier nanoTime;
  private final RoundThroughput throughput = new RoundThroughput();
  private final Map<Integer, String> workerByShard = new HashMap<>();

  /** The worker of each shard in the planned round, starting with the owner. */
  private List<WorkerTiming> plannedWorkers = List.of();

  private int maxRoundIterations = ShardPlanner.MAX_ITERATIONS;

  /**
   * The owner's shard of the current round. It is null until that is trained, and between rounds.
   */
  private @Nullable OwnerShard ownerShard;

  /**
   * @param listener receives the throughput of each worker, about once a second
   */
  public AdaptiveHelperCoordinator(
      WorkerExchange exchange,
      ExchangeKeys keys,
      TrainingJob job,
      int maxWorkers,
      HelperPredictions predictions,
      WorkLedger ledger,
      Consumer<RunWorkers> listener,
      LongSupplier nanoTime) {
    BatchingConfig batching = BatchingConfig.of(job);
    this.job = job;
    this.connection = new HelpersConnection(exchange, keys, nanoTime);
    this.roster =
        new AdaptiveHelperRoster(
            connection, maxWorkers - 1, batching.shuffleWindow(), ledger, nanoTime);
    this.ownerSpeed = new OwnerSpeed(batching.batchSize(), ShardLimits.of(job, 2));
    this.predictions = predictions;
    this.ledger = ledger;
    this.listener = listener;
    this.nanoTime = nanoTime;
  }

  @Override
  public int refreshAndCountWorkers(int previousCount) {
    roster.readMessagesIfDue();
    releaseUselessHelpers();
    int workers = 1 + (int) roster.all().stream().filter(RecruitedHelper::hadShard).count();
    if (workers == 1 && previousCount > 1) {
      listener.accept(new RunWorkers(1, 0, List.of()));
    }
    return workers;
  }

  /** Releases each helper that has not been worth a shard for a while. */
  private void releaseUselessHelpers() {
    List<RecruitedHelper> measured =
        roster.all().stream().filter(RecruitedHelper::isMeasured).toList();
    if (measured.isEmpty()) {
      return;
    }
    Plan typical = typicalPlan(measured.stream().map(RecruitedHelper::timing));
    for (RecruitedHelper helper : measured) {
      ledger.setBandwidth(helper.worker(), helper.bandwidthMegabits());
      helper.updateUsefulness(typical.uses(helper.worker()), nanoTime.getAsLong());
      if (helper.isUseless()) {
        roster.release(helper.worker(), whyUseless(helper.worker(), measured, typical));
      }
    }
  }

  /**
   * Blames the link if the planner leaves the helper out, but would use it with an instant link.
   */
  private HelperReleaseReason whyUseless(
      String worker, List<RecruitedHelper> measured, Plan typical) {
    Plan withInstantLinks =
        typicalPlan(
            measured.stream()
                .map(helper -> new WorkerTiming(helper.worker(), helper.timing().stepNanos(), 0)));
    return withInstantLinks.uses(worker) && !typical.uses(worker)
        ? HelperReleaseReason.SLOW_LINK
        : HelperReleaseReason.NO_GAIN;
  }

  /**
   * Plans a round as if a whole epoch were left, so that a short last round does not count against
   * a helper.
   */
  private Plan typicalPlan(Stream<WorkerTiming> helpers) {
    return ownerSpeed
        .planner()
        .plan(ownerTiming(0), helpers.toList(), job.iterationsPerEpoch(), maxRoundIterations);
  }

  private WorkerTiming ownerTiming(long delayNanos) {
    return new WorkerTiming(ledger.owner(), ownerSpeed.stepNanos(), (double) delayNanos);
  }

  /**
   * Plans the round, and sends a trial round to idle helpers that the plan leaves out, to measure
   * them.
   */
  @Override
  public Sharding planRound(NextRound next, TrainableNetwork network) {
    if (roster.all().isEmpty()
        || connection.isPaused()
        || ownerSpeed.needsProbe(next.ownerDelayNanos() > 0)) {
      return Sharding.ALONE;
    }
    List<WorkerTiming> idle =
        roster.all().stream()
            .filter(helper -> helper.isMeasured() && helper.task().isEmpty())
            .map(RecruitedHelper::timing)
            .toList();
    maxRoundIterations =
        next.mergesSteps() ? ShardPlanner.MAX_MERGED_ITERATIONS : ShardPlanner.MAX_ITERATIONS;
    long earlyLimit = Math.max(INITIAL_MAX_ITERATIONS, next.iterationsDone() / 3);
    int maxIterations = (int) Math.min(maxRoundIterations, earlyLimit);
    WorkerTiming owner = ownerTiming(next.ownerDelayNanos());
    Plan plan = ownerSpeed.planner().plan(owner, idle, next.iterationsLeft(), maxIterations);
    plannedWorkers = plan.workers();
    for (RecruitedHelper helper : roster.all()) {
      if (!plan.uses(helper.worker()) && helper.needsTrial(nanoTime.getAsLong())) {
        send(helper, trialRound(next), 1, /* trial= */ true, network.liveState());
      }
    }
    return ownerSpeed.planner().withOwnerSlack(plan, next.iterationsLeft());
  }

  /**
   * Returns a round whose result nobody uses or waits for. It repeats the batches before the next
   * round, so that a helper which streams the dataset need not rewind afterwards.
   */
  private Round trialRound(NextRound nextRound) {
    Round next = nextRound.singleBatch();
    int iterations = ShardLimits.of(job, 2).trialIterations();
    return new Round(
        next.epoch(),
        Math.max(0, next.firstIteration() - iterations),
        List.of(1, 1),
        Collections.nCopies(iterations, next.learningRates().get(0)),
        nextRound.mergesSteps());
  }

  @Override
  public int startRound(Round round, NetworkState network) {
    workerByShard.clear();
    workerByShard.put(0, ledger.owner());
    for (int shard = 1; shard < round.shardCount(); shard++) {
      RecruitedHelper helper = roster.find(plannedWorkers.get(shard).worker()).orElseThrow();
      send(helper, round, shard, /* trial= */ false, network);
    }
    return round.shardCount() - 1;
  }

  private void send(
      RecruitedHelper helper, Round round, int shard, boolean trial, NetworkState network) {
    long startNanos = nanoTime.getAsLong();
    double steps = round.iterations() * ownerSpeed.planner().relativeCost(round.fraction(shard));
    connection.send(
        helper.worker(),
        helper.assign(
            new RecruitedHelper.Task(round, shard, steps, trial, startNanos),
            network.parameters()));
    // Checking and averaging the result will take about as long as sending did.
    ownerSpeed.recordHelperOverhead(2.0 * (nanoTime.getAsLong() - startNanos));
  }

  @Override
  public void batchTrainedAlone(long nanos, long typicalStepNanos) {
    ownerSpeed.recordWholeBatch(nanos, typicalStepNanos);
    ledger.addWork(ledger.owner(), (double) nanos);
    if (ownerShard != null) {
      throughput.addExtraBatch(ledger.owner(), job.hyperparameters().batchSize(), nanos);
    }
  }

  @Override
  public void ownerShardTrained(OwnerShard shard) {
    ownerShard = shard;
    roster.readMessages();
  }

  /**
   * Returns true while a result is outstanding, unless a batch takes so long that the helpers would
   * then wait for the owner.
   */
  @Override
  public boolean hasTimeForExtraBatch() {
    roster.readMessagesIfCheap();
    return MIN_SHARD_STEPS_FOR_EXTRA_BATCH * ownerSpeed.stepNanos()
            < Objects.requireNonNull(ownerShard).nanos()
        && plannedWorkers.stream().anyMatch(timing -> nanosUntilTimeout(timing.worker()) > 0);
  }

  /**
   * Waits for a helper's result, checks it, and releases the helper if it is late or implausible.
   * The given timeout is ignored in favor of {@link RecruitedHelper#deadline}.
   */
  @Override
  public Optional<ShardMetrics> awaitResult(
      int shard, Duration timeout, BooleanSupplier stopped, ParameterSink sink) {
    String worker = plannedWorkers.get(shard).worker();
    OwnerShard reference = Objects.requireNonNull(ownerShard);
    waitForHelper(worker, stopped);
    Optional<HelperResult> result = roster.find(worker).flatMap(RecruitedHelper::takeResult);
    Optional<HelperReleaseReason> rejection =
        result.isPresent()
            ? result.get().rejectionReason(reference)
            : Optional.of(HelperReleaseReason.LATE);
    workerByShard.put(shard, rejection.isEmpty() ? worker : ledger.owner());
    if (rejection.isEmpty()) {
      result.orElseThrow().delta().streamSum(reference.startParameters(), sink);
      return result.map(HelperResult::metrics);
    }
    if (roster.find(worker).isPresent() && !stopped.getAsBoolean()) {
      roster.release(worker, rejection.get());
    }
    return Optional.empty();
  }

  private void waitForHelper(String worker, BooleanSupplier stopped) {
    if (roster.find(worker).flatMap(RecruitedHelper::task).isPresent()) {
      roster.readMessages();
    }
    for (long remaining = nanosUntilTimeout(worker);
        remaining > 0 && !connection.isPaused() && !stopped.getAsBoolean();
        remaining = nanosUntilTimeout(worker)) {
      roster.awaitMessage(Duration.ofNanos(Math.min(remaining, STOP_CHECK_INTERVAL_NANOS)));
    }
  }

  /** Returns 0 if the helper is gone or has no open task. */
  private long nanosUntilTimeout(String worker) {
    return roster
        .find(worker)
        .filter(helper -> helper.task().isPresent())
        .map(helper -> helper.deadline() - nanoTime.getAsLong())
        .orElse(0L);
  }

  /**
   * Credits the helpers with the time that the round saved, compared with the owner training alone.
   */
  @Override
  public void roundDone(RoundTimes times) {
    Round round = times.round();
    ownerSpeed.recordShard(round, Objects.requireNonNull(ownerShard));
    double cost = ownerSpeed.planner().relativeCost(round.fraction(0));
    double soloNanos = ownerShard.nanos() / cost;
    // Helpers add load to the services on the owner's computer and so slow its steps. The saving
    // that users see is based on the median step, which that load hardly changes.
    double undisturbedSoloNanos = ownerShard.typicalStepNanos() * round.iterations() / cost;
    workerByShard.forEach(
        (shard, worker) -> ledger.addWork(worker, soloNanos * round.fraction(shard)));
    for (int shard = 1; shard < round.shardCount(); shard++) {
      String worker = plannedWorkers.get(shard).worker();
      double helperFraction = round.fraction(shard) / (1 - round.fraction(0));
      ledger.addSaving(worker, helperFraction * (undisturbedSoloNanos - times.nanos()));
      roster
          .find(worker)
          .ifPresent(helper -> helper.addSaving(helperFraction * (soloNanos - times.nanos())));
    }
    throughput.add(times, workerByShard, job.hyperparameters().batchSize()).ifPresent(listener);
    ownerShard = null;
  }

  @Override
  public void trainingEnded(FloatArray finalParameters, int epochs) {
    List<WorkerTiming> helpers =
        roster.all().stream()
            .filter(RecruitedHelper::hadShard)
            .map(RecruitedHelper::timing)
            .toList();
    predictions.request(ownerTiming(0), helpers, finalParameters, epochs);
    roster.dismissAll();
  }

  @Override
  public void close() {
    roster.dismissAll();
    connection.clear();
  }
}
