package io.trainyard.engine.train;

import io.trainyard.contract.run.WorkerCountChange;
import io.trainyard.engine.model.Network;
import io.trainyard.engine.probe.ProbeSchedule;
import io.trainyard.engine.train.parallel.HelperWorkers;
import io.trainyard.engine.train.parallel.Round;
import io.trainyard.engine.train.parallel.RoundScaling;
import io.trainyard.engine.train.parallel.WorkerCountHistory;
import java.util.List;
import java.util.stream.LongStream;

/**
 * Plans the next {@link Round}: its number of iterations, the workers' shards, and the learning
 * rate of each iteration. Without helpers, every round is one batch. Not thread-safe.
 */
final class RoundSchedule {
  private final TrainingJob job;
  private final ProgressTracker tracker;
  private final WorkerCountHistory workers;
  private final ProbeSchedule probes;

  RoundSchedule(TrainingJob job, ProgressTracker tracker, HelperWorkers helpers, Network network) {
    TrainingProgress from = job.startProgress();
    this.job = job;
    this.tracker = tracker;
    this.workers = new WorkerCountHistory(helpers, from.workers());
    this.probes =
        new ProbeSchedule(
            network.rows(),
            job.hyperparameters().batchSize(),
            from.iteration(),
            from.continuesAnotherTraining());
  }

  Round next() {
    int shards = workers.chooseForNextRound(tracker.iteration());
    RoundScaling scaling = scaling(shards);
    long position = tracker.position();
    long perEpoch = job.iterationsPerEpoch();
    List<Double> learningRates =
        LongStream.range(position, position + Math.min(maxRoundIterations(), scaling.iterations()))
            .mapToObj(at -> scaling.rateFactor() * tracker.learningRateAt(at))
            .toList();
    return new Round(
        Math.toIntExact(position / perEpoch + 1), position % perEpoch, shards, learningRates);
  }

  RoundScaling scaling(int shards) {
    return RoundScaling.of(job.layout(), job.hyperparameters(), shards);
  }

  /** Returns whether the layers are measured in the next round. Ask once for each round. */
  boolean isMeasured(int iterations) {
    return probes.advanceTo(tracker.iteration() + iterations) && tracker.hasRoomForSample();
  }

  /** Records how many workers train the next round, if adaptive helpers are among them. */
  void recordWorkers(int count) {
    workers.record(tracker.iteration(), count);
  }

  List<WorkerCountChange> workerChanges() {
    return workers.changes();
  }

  /** A round ends with its epoch at the latest, or where recorded steering must be replayed. */
  long maxRoundIterations() {
    return Math.min(tracker.iterationsLeftInEpoch(), tracker.iterationsUntilSteering());
  }
}
