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
 * The helpers of an attempt that leaves their number open, seen from its owner. Each gets a share
 * for as long as it shortens the run. For the training thread.
 */
public final class AdaptiveHelpers implements AdaptiveHelperWorkers, AutoCloseable {

  /** Networks drift apart fastest at first, so rounds start with this length and then grow. */
  private static final int FIRST_LENGTH = 20;

  private static final long LONGEST_WAIT = Duration.ofMillis(500).toNanos();

  private final TrainingJob job;
  private final HelpersConnection connection;
  private final AdaptiveHelperRoster roster;
  private final OwnerSpeed speed;
  private final HelperPredictions answers;
  private final WorkLedger ledger;
  private final Consumer<RunWorkers> listener;
  private final LongSupplier nanoTime;
  private final RoundThroughput statistics = new RoundThroughput();
  private final Map<Integer, String> learners = new HashMap<>();
  private List<WorkerTiming> planned = List.of();
  private int longestRound = ShardPlanner.MAX_ITERATIONS;
  private @Nullable OwnerShard own;

  /** The listener receives what each worker contributes, about once a second. */
  public AdaptiveHelpers(
      WorkerExchange exchange,
      ExchangeKeys keys,
      TrainingJob job,
      int mostWorkers,
      HelperPredictions answers,
      WorkLedger ledger,
      Consumer<RunWorkers> listener,
      LongSupplier nanoTime) {
    BatchingConfig data = BatchingConfig.of(job);
    this.job = job;
    this.connection = new HelpersConnection(exchange, keys, nanoTime);
    this.roster =
        new AdaptiveHelperRoster(
            connection, mostWorkers - 1, data.shuffleWindow(), ledger, nanoTime);
    this.speed = new OwnerSpeed(data.batchSize(), ShardLimits.of(job, 2));
    this.answers = answers;
    this.ledger = ledger;
    this.listener = listener;
    this.nanoTime = nanoTime;
  }

  @Override
  public int shardCountOfNextRound(int current) {
    roster.readMessagesIfDue();
    releaseUseless();
    int workers = 1 + (int) roster.all().stream().filter(RecruitedHelper::hadShard).count();
    if (workers == 1 && current > 1) {
      listener.accept(new RunWorkers(1, 0, List.of()));
    }
    return workers;
  }

  private void releaseUseless() {
    List<RecruitedHelper> measured =
        roster.all().stream().filter(RecruitedHelper::isMeasured).toList();
    if (measured.isEmpty()) {
      return;
    }
    Plan usual = usualPlan(measured.stream().map(RecruitedHelper::timing));
    for (RecruitedHelper helper : measured) {
      ledger.setBandwidth(helper.worker(), helper.bandwidthMegabits());
      if (!helper.reviewUsefulness(usual.uses(helper.worker()), nanoTime.getAsLong())) {
        Plan onCables =
            usualPlan(
                measured.stream()
                    .map(each -> new WorkerTiming(each.worker(), each.timing().stepNanos(), 0)));
        boolean link = onCables.uses(helper.worker()) && !usual.uses(helper.worker());
        roster.release(
            helper.worker(), link ? HelperReleaseReason.SLOW_LINK : HelperReleaseReason.NO_GAIN);
      }
    }
  }

  private Plan usualPlan(Stream<WorkerTiming> helpers) {
    return speed
        .planner()
        .plan(ownPace(0), helpers.toList(), job.iterationsPerEpoch(), longestRound);
  }

  private WorkerTiming ownPace(long busyNanos) {
    return new WorkerTiming(ledger.owner(), speed.stepNanos(), (double) busyNanos);
  }

  @Override
  public Sharding planRound(NextRound next, TrainableNetwork network) {
    if (roster.all().isEmpty()
        || connection.isPaused()
        || speed.needsProbe(next.ownerDelayNanos() > 0)) {
      return Sharding.ALONE;
    }
    List<WorkerTiming> free =
        roster.all().stream()
            .filter(helper -> helper.isMeasured() && helper.task().isEmpty())
            .map(RecruitedHelper::timing)
            .toList();
    longestRound =
        next.mergesSteps() ? ShardPlanner.MAX_MERGED_ITERATIONS : ShardPlanner.MAX_ITERATIONS;
    int longest = (int) Math.min(longestRound, Math.max(FIRST_LENGTH, next.iterationsDone() / 3));
    Plan plan =
        speed.planner().plan(ownPace(next.ownerDelayNanos()), free, next.iterationsLeft(), longest);
    planned = plan.workers();
    for (RecruitedHelper helper : roster.all()) {
      if (!plan.uses(helper.worker()) && helper.needsTrial(nanoTime.getAsLong())) {
        send(helper, trialBefore(next), 1, /* trial= */ true, network.liveState());
      }
    }
    return speed.planner().withOwnerSlack(plan, next.iterationsLeft());
  }

  /** Batches that are behind the owner, so that a helper which streams them need not go back. */
  private Round trialBefore(NextRound upcoming) {
    Round next = upcoming.singleBatch();
    int iterations = ShardLimits.of(job, 2).trialIterations();
    return new Round(
        next.epoch(),
        Math.max(0, next.firstIteration() - iterations),
        List.of(1, 1),
        Collections.nCopies(iterations, next.learningRates().get(0)),
        upcoming.mergesSteps());
  }

  @Override
  public int startRound(Round round, NetworkState network) {
    learners.clear();
    learners.put(0, ledger.owner());
    for (int share = 1; share < round.shardCount(); share++) {
      send(
          roster.find(planned.get(share).worker()).orElseThrow(),
          round,
          share,
          /* trial= */ false,
          network);
    }
    return round.shardCount() - 1;
  }

  private void send(
      RecruitedHelper helper, Round round, int share, boolean trial, NetworkState network) {
    long from = nanoTime.getAsLong();
    double steps = round.iterations() * speed.planner().relativeCost(round.fraction(share));
    connection.send(
        helper.worker(),
        helper.assign(
            new RecruitedHelper.Task(round, share, steps, trial, from), network.parameters()));
    // Checking and adding the result takes about as long again.
    speed.recordHelperOverhead(2.0 * (nanoTime.getAsLong() - from));
  }

  @Override
  public void batchTrainedAlone(long nanos, long typicalStepNanos) {
    speed.recordWholeBatch(nanos, typicalStepNanos);
    ledger.addWork(ledger.owner(), (double) nanos);
    if (own != null) {
      statistics.addExtraBatch(ledger.owner(), job.hyperparameters().batchSize(), nanos);
    }
  }

  @Override
  public void ownerShardTrained(OwnerShard share) {
    own = share;
    roster.readMessages();
  }

  /** Not if a batch is so long that the helpers would then wait for the owner. */
  @Override
  public boolean hasTimeForExtraBatch() {
    roster.readMessagesIfCheap();
    return 6 * speed.stepNanos() < Objects.requireNonNull(own).nanos()
        && planned.stream().anyMatch(pace -> nanosLeft(pace.worker()) > 0);
  }

  /** Waits as long as the helper's measured speed suggests, whatever the patience. */
  @Override
  public Optional<ShardMetrics> awaitResult(
      int share, Duration patience, BooleanSupplier stopped, ParameterSink parameters) {
    String worker = planned.get(share).worker();
    OwnerShard beside = Objects.requireNonNull(own);
    awaitAnswer(worker, stopped);
    Optional<HelperResult> result = roster.find(worker).flatMap(RecruitedHelper::takeResult);
    Optional<HelperReleaseReason> refusal =
        result.isPresent()
            ? result.get().rejectionReason(beside)
            : Optional.of(HelperReleaseReason.LATE);
    learners.put(share, refusal.isEmpty() ? worker : ledger.owner());
    if (refusal.isEmpty()) {
      result.orElseThrow().delta().streamSum(beside.startParameters(), parameters);
      return result.map(HelperResult::metrics);
    }
    if (roster.find(worker).isPresent() && !stopped.getAsBoolean()) {
      roster.release(worker, refusal.get());
    }
    return Optional.empty();
  }

  private void awaitAnswer(String worker, BooleanSupplier stopped) {
    if (roster.find(worker).flatMap(RecruitedHelper::task).isPresent()) {
      roster.readMessages();
    }
    for (long left = nanosLeft(worker);
        left > 0 && !connection.isPaused() && !stopped.getAsBoolean();
        left = nanosLeft(worker)) {
      roster.awaitMessage(Duration.ofNanos(Math.min(left, LONGEST_WAIT)));
    }
  }

  private long nanosLeft(String worker) {
    return roster
        .find(worker)
        .filter(helper -> helper.task().isPresent())
        .map(helper -> helper.deadline() - nanoTime.getAsLong())
        .orElse(0L);
  }

  @Override
  public void roundDone(RoundTimes times) {
    Round round = times.round();
    speed.recordShard(round, Objects.requireNonNull(own));
    double cost = speed.planner().relativeCost(round.fraction(0));
    double alone = own.nanos() / cost;
    // Helpers make the services on the owner's computer busier, so the reported saving is cautious.
    double undisturbed = own.typicalStepNanos() * round.iterations() / cost;
    learners.forEach((share, worker) -> ledger.addWork(worker, alone * round.fraction(share)));
    for (int share = 1; share < round.shardCount(); share++) {
      String worker = planned.get(share).worker();
      double part = round.fraction(share) / (1 - round.fraction(0));
      ledger.addSaving(worker, part * (undisturbed - times.nanos()));
      roster.find(worker).ifPresent(helper -> helper.addSaving(part * (alone - times.nanos())));
    }
    statistics.add(times, learners, job.hyperparameters().batchSize()).ifPresent(listener);
    own = null;
  }

  @Override
  public void trainingEnded(FloatArray kept, int epochs) {
    List<WorkerTiming> helpers =
        roster.all().stream()
            .filter(RecruitedHelper::hadShard)
            .map(RecruitedHelper::timing)
            .toList();
    answers.request(ownPace(0), helpers, kept, epochs);
    roster.dismissAll();
  }

  @Override
  public void close() {
    roster.dismissAll();
    connection.clear();
  }
}
