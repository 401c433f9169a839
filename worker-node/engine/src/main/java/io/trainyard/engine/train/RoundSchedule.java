package io.trainyard.engine.train;

import io.trainyard.contract.run.WorkerCountChange;
import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.probe.ProbeSchedule;
import io.trainyard.engine.train.parallel.AdaptiveHelperWorkers;
import io.trainyard.engine.train.parallel.AdaptiveHelperWorkers.Sharding;
import io.trainyard.engine.train.parallel.HelperWorkers;
import io.trainyard.engine.train.parallel.Round;
import io.trainyard.engine.train.parallel.ShardLimits;
import io.trainyard.engine.train.parallel.StepMerging;
import io.trainyard.engine.train.parallel.WorkerCountHistory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Plans the next {@link Round}: its number of iterations, the workers' shards, and the learning
 * rate of each iteration. Without helpers, every round is one batch. Not thread-safe.
 */
final class RoundSchedule {
  private final TrainingJob job;
  private final ProgressTracker tracker;
  private final HelperWorkers helpers;
  private final Network network;
  private final WorkerCountHistory workers;
  private final ProbeSchedule probes;
  private @Nullable Sharding plannedAhead;

  RoundSchedule(TrainingJob job, ProgressTracker tracker, HelperWorkers helpers, Network network) {
    TrainingProgress from = job.startProgress();
    this.job = job;
    this.tracker = tracker;
    this.helpers = helpers;
    this.network = network;
    this.workers = new WorkerCountHistory(helpers, from.workers());
    this.probes =
        new ProbeSchedule(
            network.rows(),
            job.hyperparameters().batchSize(),
            from.iteration(),
            from.continuesAnotherTraining());
  }

  Round next() {
    Sharding sharding = plannedAhead == null ? divide(0) : plannedAhead;
    plannedAhead = null;
    return round(sharding, tracker.position());
  }

  /** Returns whether the layers are measured in the next round. Ask once for each round. */
  boolean isMeasured(Round next) {
    return probes.advanceTo(tracker.iteration() + next.iterations()) && tracker.hasRoomForSample();
  }

  /**
   * Plans the first round of the next epoch, if helpers can begin it while the owner validates.
   *
   * @param expectedNanos how long the validation will probably take
   */
  Optional<Round> planDuringValidation(long expectedNanos) {
    if (!(helpers instanceof AdaptiveHelperWorkers) || tracker.isInLastPlannedEpoch()) {
      return Optional.empty();
    }
    plannedAhead = divide(expectedNanos);
    return Optional.of(round(plannedAhead, tracker.position()))
        .filter(round -> round.shardCount() > 1);
  }

  /**
   * Returns the batches after the next round, on which the owner may train while it waits for
   * helpers. They are limited to half a round, because the helpers' results would otherwise be
   * stale.
   */
  Iterator<Round> following(Round next) {
    return LongStream.range(
            next.iterations(), Math.min(maxRoundIterations(), next.iterations() * 3L / 2))
        .mapToObj(offset -> round(Sharding.ALONE, tracker.position() + offset))
        .iterator();
  }

  /** Tells the helpers that the last epoch has ended, and which parameters become the model. */
  void end(FloatArray modelParameters) {
    if (helpers instanceof AdaptiveHelperWorkers adaptive) {
      adaptive.trainingEnded(modelParameters, tracker.epochsDone());
    }
  }

  List<WorkerCountChange> workerChanges() {
    return workers.changes();
  }

  private Sharding divide(long busyNanos) {
    int count = workers.chooseForNextRound(tracker.iteration());
    if (helpers instanceof AdaptiveHelperWorkers adaptive) {
      Sharding sharding =
          adaptive.planRound(
              new AdaptiveHelperWorkers.NextRound(
                  round(Sharding.ALONE, tracker.position()),
                  tracker.iteration(),
                  maxRoundIterations(),
                  busyNanos,
                  mergesSteps()),
              network);
      workers.record(tracker.iteration(), Math.max(count, sharding.shardWeights().size()));
      return sharding;
    }
    int length = ShardLimits.of(job, count).roundIterations();
    return new Sharding(length, Collections.nCopies(count, 1));
  }

  private boolean mergesSteps() {
    return helpers instanceof AdaptiveHelperWorkers
        && StepMerging.isAllowed(job, tracker.hyperparameters(), tracker.iteration());
  }

  /** A round ends with its epoch at the latest, or where recorded steering must be replayed. */
  private long maxRoundIterations() {
    long perEpoch = job.iterationsPerEpoch();
    return Math.min(perEpoch - tracker.position() % perEpoch, tracker.iterationsUntilSteering());
  }

  private Round round(Sharding sharding, long position) {
    long perEpoch = job.iterationsPerEpoch();
    List<Double> learningRates = new ArrayList<>();
    for (long iteration = position,
            end = iteration + Math.min(maxRoundIterations(), sharding.iterations());
        iteration < end;
        iteration++) {
      learningRates.add(tracker.learningRateAt(iteration));
    }
    return new Round(
        Math.toIntExact(position / perEpoch + 1),
        position % perEpoch,
        sharding.shardWeights(),
        learningRates,
        sharding.shardWeights().size() > 1 && mergesSteps());
  }
}
