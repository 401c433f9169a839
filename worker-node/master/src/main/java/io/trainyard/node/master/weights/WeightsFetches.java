package io.trainyard.node.master.weights;

import io.trainyard.contract.encoder.DownloadRetry;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.encoder.EncoderView;
import io.trainyard.contract.encoder.WeightsFile;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.run.RunError;
import io.trainyard.node.master.assignment.WeightsReadiness;
import io.trainyard.node.master.weights.WeightsFetch.Cause;
import io.trainyard.node.master.weights.WeightsFetch.Status;
import io.trainyard.node.run.StateExplanation;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The latest fetch of each encoder, and the runs that wait for it. A run fails only with a fetch
 * that it has waited for, so a later run tries again. Never blocks; thread-safe.
 */
final class WeightsFetches implements WeightsReadiness {
  /** Cassandra may lose a stored file, and it may come back after an outage. */
  private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(5);

  private static final long MEGA = 1_000_000;

  private final Function<Encoder, List<WeightsFile>> files;
  private final Function<Encoder, WeightsFetch> newFetch;
  private final Executor background;
  private final Map<Encoder, Latest> latest = new EnumMap<>(Encoder.class);

  /**
   * @param lock held by a fetch while it runs; a cancelled one may still be cleaning up
   * @param wasStored whether the fetch before it found the weights
   */
  private record Latest(
      WeightsFetch fetch, Set<String> waitingRuns, Object lock, boolean wasStored) {}

  WeightsFetches(
      Function<Encoder, List<WeightsFile>> files,
      Function<Encoder, WeightsFetch> newFetch,
      Executor background) {
    this.files = files;
    this.newFetch = newFetch;
    this.background = background;
  }

  synchronized Optional<WeightsFetch> latest(Encoder encoder) {
    return Optional.ofNullable(latest.get(encoder)).map(Latest::fetch);
  }

  /** Does nothing while a fetch is under way. */
  synchronized void start(Encoder encoder) {
    Latest last = latest.get(encoder);
    if (last == null || last.fetch().hasEnded()) {
      replace(encoder, last);
    }
  }

  private Latest replace(Encoder encoder, @Nullable Latest last) {
    Latest next =
        new Latest(
            newFetch.apply(encoder),
            new HashSet<>(),
            last == null ? new Object() : last.lock(),
            last != null && last.fetch().status() instanceof Status.Stored);
    latest.put(encoder, next);
    background.execute(() -> {
      synchronized (next.lock()) {
        next.fetch().run(files.apply(encoder));
      }
    });
    return next;
  }

  @Override
  public synchronized Answer lookUp(String runId, Encoder encoder) {
    Latest current = latest.get(encoder);
    if (current == null || isOutdated(current, runId)) {
      current = replace(encoder, current);
    }
    Status status = current.fetch().status();
    if (status instanceof Status.Stored
        || (status instanceof Status.Checking && current.wasStored())) {
      return new Answer.Ready();
    }
    current.waitingRuns().add(runId);
    return status instanceof Status.Failed failed && failed.cause() != Cause.OUTAGE
        ? new Answer.Failed(RunError.of(RunError.WEIGHTS_UNAVAILABLE, failed.sentence()))
        : new Answer.Pending(explain(encoder, status));
  }

  private static boolean isOutdated(Latest last, String runId) {
    if (last.fetch().status() instanceof Status.Failed failed && failed.cause() != Cause.OUTAGE) {
      return !last.waitingRuns().contains(runId);
    }
    return last.fetch().endedBefore(RECHECK_INTERVAL);
  }

  private static StateExplanation explain(Encoder encoder, Status status) {
    if (!(status instanceof Status.Working working)) {
      CodedReason lookup = CodedReason.of(ReasonCode.WEIGHTS_LOOKUP, encoder.key());
      return new StateExplanation(lookup.sentence(status instanceof Status.Failed ? 1 : 0), lookup);
    }
    boolean storing = working.state() == EncoderView.State.STORING;
    long done = working.doneBytes() / MEGA;
    long all = encoder.bytes() / MEGA;
    DownloadRetry retry = working.retry();
    if (retry != null) {
      return StateExplanation.of(
          ReasonCode.WEIGHTS_RETRYING,
          encoder.key(),
          done,
          all,
          retry.hubBusy() ? 1 : 0,
          retry.seconds());
    }
    ReasonCode code = storing ? ReasonCode.WEIGHTS_STORING : ReasonCode.WEIGHTS_DOWNLOADING;
    return StateExplanation.of(code, encoder.key(), done, all);
  }
}
