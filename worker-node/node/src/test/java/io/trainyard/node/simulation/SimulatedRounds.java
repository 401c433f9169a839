package io.trainyard.node.simulation;

import io.trainyard.contract.run.Steering;
import io.trainyard.contract.run.WorkerCountChange;
import io.trainyard.engine.model.NetworkState;
import io.trainyard.engine.train.PhaseTimer;
import io.trainyard.engine.train.parallel.HelperWorkers;
import io.trainyard.engine.train.parallel.Round;
import io.trainyard.engine.train.parallel.RoundTrainer;
import io.trainyard.engine.train.parallel.ShardMetrics;
import io.trainyard.engine.train.parallel.WorkerCountHistory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Learns a simulated run round by round, as the training loop of the engine does. */
final class SimulatedRounds {
  private static final int LONGEST = 2;

  private final VirtualNetwork network = new VirtualNetwork();
  private final HelperWorkers helpers;
  private final RoundTrainer learner;

  /**
   * @param compute lets the time for an iteration of a round pass
   */
  SimulatedRounds(HelperWorkers helpers, Consumer<Round> compute, LongSupplier nanoTime) {
    this.helpers = helpers;
    this.learner =
        new RoundTrainer(
            network,
            new VirtualShardTrainer(network, compute),
            helpers,
            new PhaseTimer(nanoTime),
            nanoTime);
  }

  /**
   * Learns the next round.
   *
   * @param steering of the run; a round ends where an earlier attempt has applied some
   * @return empty if stopped
   */
  Optional<VirtualWeights> learn(
      VirtualWeights from, List<Steering> steering, BooleanSupplier stopped) {
    WorkerCountHistory workers = new WorkerCountHistory(helpers, from.workers());
    int shares = workers.chooseForNextRound(from.iteration());
    int perEpoch = SeededTrainingBackend.ITERATIONS_PER_EPOCH;
    long inEpoch = from.iteration() % perEpoch;
    long left = Math.min(perEpoch - inEpoch, untilSteering(from.iteration(), steering));
    int length = (int) Math.min(left, shares == 1 ? 1 : LONGEST);
    int epoch = (int) (from.iteration() / perEpoch) + 1;
    Round round =
        new Round(epoch, inEpoch, shares, Collections.nCopies(length, from.learningRate()), false);
    network.set(from.value(), from.iteration(), from.learningRate());
    try {
      return learner
          .train(round, /* outerRate= */ 1, stopped)
          .map(learned -> from.learned(network, learned.size(), workers.changes()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static long untilSteering(long iteration, List<Steering> steering) {
    return steering.stream()
        .flatMap(request -> Optional.ofNullable(request.iteration()).stream())
        .mapToLong(applied -> applied - iteration)
        .filter(iterations -> iterations > 0)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  /** Learns everything on one worker, with the shares that several workers had. */
  static SimulatedRounds repeating(List<WorkerCountChange> workers, LongSupplier iteration) {
    HelperWorkers nobody =
        new HelperWorkers() {
          @Override
          public int refreshAndCountWorkers(int current) {
            return workers.stream()
                .filter(change -> change.iteration() <= iteration.getAsLong() + 1)
                .reduce((earlier, later) -> later)
                .map(WorkerCountChange::workers)
                .orElse(1);
          }

          @Override
          public int startRound(Round round, NetworkState start) {
            return 0;
          }

          @Override
          public Optional<ShardMetrics> awaitResult(
              int share, Duration patience, BooleanSupplier stopped, ParameterSink parameters) {
            return Optional.empty();
          }
        };
    return new SimulatedRounds(nobody, round -> {}, () -> 0);
  }
}
