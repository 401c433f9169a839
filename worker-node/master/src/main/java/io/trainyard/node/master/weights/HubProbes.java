package io.trainyard.node.master.weights;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.encoder.WeightsFile;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.node.master.weights.WeightsUnavailableException.Obstacle;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Finds out whether the master clearly cannot get the weights of an encoder. A slow or busy hub
 * does not count, because a run waits for it. Blocking; thread-safe.
 */
final class HubProbes {
  /** How long a probe or a failed fetch answers for the hub, so that users need not wait again. */
  static final Duration ANSWER_LIFETIME = Duration.ofSeconds(20);

  /** For this long after a fetch has found no way, its result counts where a probe cannot tell. */
  private static final Duration FETCH_LIFETIME = Duration.ofMinutes(10);

  private final WeightsFinder finder;
  private final LongSupplier nanoTime;
  private final Map<Encoder, Probe> probes = new ConcurrentHashMap<>();

  private record Probe(Optional<WeightsUnavailableException> failure, long at) {}

  HubProbes(WeightsFinder finder, LongSupplier nanoTime) {
    this.finder = finder;
    this.nanoTime = nanoTime;
  }

  /** Returns why the weights cannot be fetched, as a sentence, or empty if they may be. */
  Optional<String> whyNoWay(
      Encoder encoder, List<WeightsFile> missing, Optional<WeightsFetch> lastFetch) {
    // A probe would not notice a wrong checksum.
    Optional<String> justFailed = noWayWithin(ANSWER_LIFETIME, lastFetch);
    if (justFailed.isPresent()) {
      return justFailed;
    }
    return recentProbe(encoder, missing)
        .failure()
        .filter(failure -> failure.obstacle() != Obstacle.OTHER)
        .flatMap(failure ->
            // A partial download shows that the hub was reachable, so the outage may be short.
            failure.obstacle() == Obstacle.NO_ANSWER || finder.hasPart(missing)
                ? noWayWithin(FETCH_LIFETIME, lastFetch)
                : Optional.of(failure.sentence(encoder)));
  }

  private static Optional<String> noWayWithin(Duration time, Optional<WeightsFetch> fetch) {
    return fetch
        .flatMap(attempt -> attempt.failureWithin(time))
        .filter(failed -> failed.cause() == WeightsFetch.Cause.NO_WAY)
        .map(WeightsFetch.Status.Failed::sentence);
  }

  private Probe recentProbe(Encoder encoder, List<WeightsFile> missing) {
    Probe last = probes.get(encoder);
    if (last == null || nanoTime.getAsLong() - last.at() > ANSWER_LIFETIME.toNanos()) {
      last = new Probe(probe(missing), nanoTime.getAsLong());
      probes.put(encoder, last);
    }
    return last;
  }

  private Optional<WeightsUnavailableException> probe(List<WeightsFile> missing) {
    try {
      finder.probe(missing);
      return Optional.empty();
    } catch (WeightsUnavailableException e) {
      return Optional.of(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new TrainyardException(ErrorCode.NOT_READY, "The master is stopping.", e);
    }
  }
}
