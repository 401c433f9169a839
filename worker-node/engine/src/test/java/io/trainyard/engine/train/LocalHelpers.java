package io.trainyard.engine.train;

import io.trainyard.engine.model.Network;
import io.trainyard.engine.model.NetworkState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** HelperWorkers in the same process, which can fail in the ways of a real one. */
final class LocalHelpers implements HelperWorkers {
  /** What happens to the results of a round. */
  enum Behaviour {
    ANSWERS,
    NEVER_ANSWERS,
    ANSWERS_TWICE,
    TAKES_NOTHING
  }

  private final TrainingJob job;
  private final IntUnaryOperator sharesOfRound;
  private final List<Behaviour> behaviours;
  private final Queue<ShareResult> results = new ArrayDeque<>();
  final List<RoundTimes> rounds = new ArrayList<>();
  int learnedShares;
  private int started;

  /**
   * @param sharesOfRound the number of shares for each round, counted from 0
   * @param behaviours for the first rounds; the last one holds for all later rounds
   */
  LocalHelpers(TrainingJob job, IntUnaryOperator sharesOfRound, List<Behaviour> behaviours) {
    this.job = job;
    this.sharesOfRound = sharesOfRound;
    this.behaviours = behaviours;
  }

  @Override
  public int sharesOfNextRound(int current) {
    return sharesOfRound.applyAsInt(started);
  }

  @Override
  public Set<Integer> start(Round round, NetworkState network) {
    results.clear();
    Behaviour behaviour = behaviours.get(Math.min(started, behaviours.size() - 1));
    started++;
    if (behaviour == Behaviour.TAKES_NOTHING) {
      return Set.of();
    }
    for (int share = 1; share < round.shares(); share++) {
      if (behaviour != Behaviour.NEVER_ANSWERS) {
        ShareResult result = learn(round, share, network);
        results.add(result);
        if (behaviour == Behaviour.ANSWERS_TWICE) {
          results.add(result);
        }
      }
    }
    return IntStream.range(1, round.shares()).boxed().collect(Collectors.toSet());
  }

  private ShareResult learn(Round round, int share, NetworkState start) {
    Network network = Network.initialise(job.layout(), job.hyperparameters());
    network.restore(start);
    try (WorkerShareLearner learner =
        new WorkerShareLearner(
            network, job.training(), job.hyperparameters(), new PhaseTimer(System::nanoTime))) {
      double[] losses = learner.learn(round, share, () -> false).orElseThrow();
      learnedShares++;
      return new ShareResult(share, network.parameters(), losses);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public Optional<ShareResult> awaitResult(Duration patience, BooleanSupplier stopped) {
    return Optional.ofNullable(results.poll());
  }

  @Override
  public void roundDone(RoundTimes times) {
    rounds.add(times);
  }
}
