package io.trainyard.contract.run;

import java.util.List;

/**
 * The workers that train a run together.
 *
 * @param count their number. If it is higher than that of {@code speeds}, some are missing, and the
 *     run's own worker trains on their shards
 * @param exchangeShare the fraction of time that the run's own worker spends on exchanging networks
 *     with the others, 0 to 1
 */
public record RunWorkers(int count, double exchangeShare, List<WorkerSpeed> speeds) {
  /** Workers of older versions train a network with more parameters alone. */
  public static final long MAX_PARAMETERS = 3_000_000;

  /** The released name of {@link #MAX_PARAMETERS}. */
  public static final long MOST_PARAMETERS = MAX_PARAMETERS;

  public RunWorkers {
    speeds = List.copyOf(speeds);
  }
}
