package io.trainyard.node.helper;

import io.trainyard.contract.run.RunWorkers;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.model.NetworkState;
import io.trainyard.engine.model.TrainableNetwork;
import io.trainyard.engine.train.TrainingJob;
import io.trainyard.engine.train.parallel.AdaptiveWorkers;
import io.trainyard.engine.train.parallel.OwnerSpeed;
import io.trainyard.engine.train.parallel.Round;
import io.trainyard.engine.train.parallel.ShareLimits;
import io.trainyard.engine.train.parallel.ShareMetrics;
import io.trainyard.engine.train.parallel.SharePlanner;
import io.trainyard.engine.train.parallel.SharePlanner.Pace;
import io.trainyard.engine.train.parallel.SharePlanner.Plan;
import io.trainyard.node.helper.ledger.Release;
import io.trainyard.node.helper.ledger.WorkLedger;
import io.trainyard.node.helper.ledger.WorkerContributions;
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
public final class AdaptiveHelpers implements AdaptiveWorkers, AutoCloseable {

  /** Networks drift apart fastest at first, so rounds start with this length and then grow. */
  private static final int FIRST_LENGTH = 20;

  private static final long LONGEST_WAIT = Duration.ofMillis(500).toNanos();

  private final TrainingJob job;
  private final HelpersConnection connection;
  private final HelperRoster roster;
  private final OwnerSpeed speed;
  private final HelperAnswers answers;
  private final WorkLedger ledger;
  private final Consumer<RunWorkers> listener;
  private final LongSupplier nanoTime;
  private final WorkerContributions statistics = new WorkerContributions();
  private final Map<Integer, String> learners = new HashMap<>();
  private List<Pace> planned = List.of();
  private int longestRound = SharePlanner.LONGEST;
  private @Nullable OwnShare own;

  /** The listener receives what each worker contributes, about once a second. */
  public AdaptiveHelpers(
      WorkerExchange exchange,
      ExchangeKeys keys,
      TrainingJob job,
      int mostWorkers,
      HelperAnswers answers,
      WorkLedger ledger,
      Consumer<RunWorkers> listener,
      LongSupplier nanoTime) {
    SharedData data = SharedData.of(job);
    this.job = job;
    this.connection = new HelpersConnection(exchange, keys, nanoTime);
    this.roster = new HelperRoster(connection, mostWorkers - 1, data.window(), ledger, nanoTime);
    this.speed = new OwnerSpeed(data.batchSize(), ShareLimits.of(job, 2));
    this.answers = answers;
    this.ledger = ledger;
    this.listener = listener;
    this.nanoTime = nanoTime;
  }

  @Override
  public int sharesOfNextRound(int current) {
    roster.readIfDue();
    releaseUseless();
    int workers = 1 + (int) roster.all().stream().filter(MeasuredHelper::hadShare).count();
    if (workers == 1 && current > 1) {
      listener.accept(new RunWorkers(1, 0, List.of()));
    }
    return workers;
  }

  private void releaseUseless() {
    List<MeasuredHelper> measured =
        roster.all().stream().filter(MeasuredHelper::isMeasured).toList();
    if (measured.isEmpty()) {
      return;
    }
    Plan usual = usualPlan(measured.stream().map(MeasuredHelper::pace));
    for (MeasuredHelper helper : measured) {
      ledger.setLink(helper.worker(), helper.linkMegabits());
      if (!helper.review(usual.uses(helper.worker()), nanoTime.getAsLong())) {
        Plan onCables =
            usualPlan(
                measured.stream().map(each -> new Pace(each.worker(), each.pace().step(), 0)));
        boolean link = onCables.uses(helper.worker()) && !usual.uses(helper.worker());
        roster.release(helper.worker(), link ? Release.SLOW_LINK : Release.NO_GAIN);
      }
    }
  }

  private Plan usualPlan(Stream<Pace> helpers) {
    return speed
        .planner()
        .plan(ownPace(0), helpers.toList(), job.iterationsPerEpoch(), longestRound);
  }

  private Pace ownPace(long busyNanos) {
    return new Pace(ledger.owner(), speed.stepNanos(), (double) busyNanos);
  }

  @Override
  public Division divide(Upcoming next, TrainableNetwork network) {
    if (roster.all().isEmpty() || connection.isPaused() || speed.needsProbe(next.busyNanos() > 0)) {
      return Division.ALONE;
    }
    List<Pace> free =
        roster.all().stream()
            .filter(helper -> helper.isMeasured() && helper.task().isEmpty())
            .map(MeasuredHelper::pace)
            .toList();
    longestRound = next.mergesSteps() ? SharePlanner.LONGEST_MERGED : SharePlanner.LONGEST;
    int longest = (int) Math.min(longestRound, Math.max(FIRST_LENGTH, next.learned() / 3));
    Plan plan = speed.planner().plan(ownPace(next.busyNanos()), free, next.left(), longest);
    planned = plan.workers();
    for (MeasuredHelper helper : roster.all()) {
      if (!plan.uses(helper.worker()) && helper.needsTrial(nanoTime.getAsLong())) {
        send(helper, trialBefore(next), 1, /* trial= */ true, network.liveState());
      }
    }
    return speed.planner().withSpareTime(plan, next.left());
  }

  /** Batches that are behind the owner, so that a helper which streams them need not go back. */
  private Round trialBefore(Upcoming upcoming) {
    Round next = upcoming.alone();
    int iterations = ShareLimits.of(job, 2).trialIterations();
    return new Round(
        next.epoch(),
        Math.max(0, next.firstIteration() - iterations),
        List.of(1, 1),
        Collections.nCopies(iterations, next.learningRates().get(0)),
        upcoming.mergesSteps());
  }

  @Override
  public int start(Round round, NetworkState network) {
    learners.clear();
    learners.put(0, ledger.owner());
    for (int share = 1; share < round.shares(); share++) {
      send(
          roster.find(planned.get(share).worker()).orElseThrow(),
          round,
          share,
          /* trial= */ false,
          network);
    }
    return round.shares() - 1;
  }

  private void send(
      MeasuredHelper helper, Round round, int share, boolean trial, NetworkState network) {
    long from = nanoTime.getAsLong();
    double steps = round.iterations() * speed.planner().cost(round.fraction(share));
    connection.send(
        helper.worker(),
        helper.assign(
            new MeasuredHelper.Task(round, share, steps, trial, from), network.parameters()));
    // Checking and adding the result takes about as long again.
    speed.addOverhead(2.0 * (nanoTime.getAsLong() - from));
  }

  @Override
  public void learnedAlone(long nanos, long typicalStepNanos) {
    speed.learnedAlone(nanos, typicalStepNanos);
    ledger.addWork(ledger.owner(), (double) nanos);
    if (own != null) {
      statistics.addAlone(ledger.owner(), job.hyperparameters().batchSize(), nanos);
    }
  }

  @Override
  public void ownShareLearned(OwnShare share) {
    own = share;
    roster.read();
  }

  /** Not if a batch is so long that the helpers would then wait for the owner. */
  @Override
  public boolean leavesTimeForBatch() {
    roster.readIfCheap();
    return 6 * speed.stepNanos() < Objects.requireNonNull(own).nanos()
        && planned.stream().anyMatch(pace -> nanosLeft(pace.worker()) > 0);
  }

  /** Waits as long as the helper's measured speed suggests, whatever the patience. */
  @Override
  public Optional<ShareMetrics> awaitResult(
      int share, Duration patience, BooleanSupplier stopped, ParameterSink parameters) {
    String worker = planned.get(share).worker();
    OwnShare beside = Objects.requireNonNull(own);
    awaitAnswer(worker, stopped);
    Optional<HelperResult> result = roster.find(worker).flatMap(MeasuredHelper::takeResult);
    Optional<Release> refusal =
        result.isPresent() ? result.get().refusal(beside) : Optional.of(Release.LATE);
    learners.put(share, refusal.isEmpty() ? worker : ledger.owner());
    if (refusal.isEmpty()) {
      result.orElseThrow().change().applyTo(beside.start(), parameters);
      return result.map(HelperResult::metrics);
    }
    if (roster.find(worker).isPresent() && !stopped.getAsBoolean()) {
      roster.release(worker, refusal.get());
    }
    return Optional.empty();
  }

  private void awaitAnswer(String worker, BooleanSupplier stopped) {
    if (roster.find(worker).flatMap(MeasuredHelper::task).isPresent()) {
      roster.read();
    }
    for (long left = nanosLeft(worker);
        left > 0 && !connection.isPaused() && !stopped.getAsBoolean();
        left = nanosLeft(worker)) {
      roster.await(Duration.ofNanos(Math.min(left, LONGEST_WAIT)));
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
    speed.learnedShare(round, Objects.requireNonNull(own));
    double cost = speed.planner().cost(round.fraction(0));
    double alone = own.nanos() / cost;
    // Helpers make the services on the owner's computer busier, so the reported saving is cautious.
    double undisturbed = own.typicalStepNanos() * round.iterations() / cost;
    learners.forEach((share, worker) -> ledger.addWork(worker, alone * round.fraction(share)));
    for (int share = 1; share < round.shares(); share++) {
      String worker = planned.get(share).worker();
      double part = round.fraction(share) / (1 - round.fraction(0));
      ledger.addSaving(worker, part * (undisturbed - times.nanos()));
      roster.find(worker).ifPresent(helper -> helper.addGain(part * (alone - times.nanos())));
    }
    statistics.add(times, learners, job.hyperparameters().batchSize()).ifPresent(listener);
    own = null;
  }

  @Override
  public void trainingEnded(FloatArray kept, int epochs) {
    List<Pace> helpers =
        roster.all().stream().filter(MeasuredHelper::hadShare).map(MeasuredHelper::pace).toList();
    answers.ask(ownPace(0), helpers, kept, epochs);
    roster.dismissAll();
  }

  @Override
  public void close() {
    roster.dismissAll();
    connection.clear();
  }
}
