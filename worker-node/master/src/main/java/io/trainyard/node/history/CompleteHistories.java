package io.trainyard.node.history;

import io.trainyard.node.messaging.TelemetrySender;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows which ended runs have their whole history in storage, so that it cannot change any more.
 * Thread-safe.
 */
public final class CompleteHistories {
  private static final Logger LOG = LoggerFactory.getLogger(CompleteHistories.class);
  private static final Duration JUST_ENDED = Duration.ofSeconds(10);
  private static final Duration LONGEST_WAIT = Duration.ofSeconds(4);

  private final Supplier<RunRegistry> runs;
  private final Supplier<CompletableFuture<Void>> whenStored;
  private final BooleanSupplier degraded;
  private final InstantSource clock;
  private volatile @Nullable Check complete;
  private @Nullable CompletableFuture<Void> running;
  private volatile @Nullable RunRegistry awaited;

  private record Check(RunRegistry runs, Instant at) {
    boolean covers(String runId) {
      return runs.find(runId).filter(run -> isFinal(run, at)).isPresent();
    }
  }

  /**
   * @param whenStored completes when everything that Kafka has now is stored
   * @param degraded whether copies of the data are missing, so that the storage may answer without
   *     the latest metrics
   */
  public CompleteHistories(
      Supplier<RunRegistry> runs,
      Supplier<CompletableFuture<Void>> whenStored,
      BooleanSupplier degraded,
      InstantSource clock) {
    this.runs = runs;
    this.whenStored = whenStored;
    this.degraded = degraded;
    this.clock = clock;
  }

  /**
   * Returns whether the history of a run is known to be complete. Does not block: after the first
   * call for a run, a check for all runs starts, from which later calls know it.
   */
  public boolean contain(Run run) {
    Instant now = clock.instant();
    if (!isFinal(run, now) || degraded.getAsBoolean()) {
      return false;
    }
    if (!isChecked(run)) {
      startCheck(now);
    }
    return isChecked(run);
  }

  /**
   * A run's end is announced before its last records are stored, and scripts read them at once. So
   * the first reader waits a few seconds at most.
   */
  public void awaitLastRecords(Run run) {
    RunRegistry last = awaited;
    if (run.hasEnded()
        && run.since().plus(JUST_ENDED).isAfter(clock.instant())
        && (last == null || last.find(run.id()).filter(Run::hasEnded).isEmpty())) {
      RunRegistry before = runs.get();
      await(whenStored.get());
      awaited = before;
    }
  }

  private static void await(CompletableFuture<Void> stored) {
    try {
      stored.get(LONGEST_WAIT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      LOG.info("The history may lack the last records of a run: {}", e.toString());
    } finally {
      stored.cancel(false);
    }
  }

  /** Returns whether no more metrics can arrive. A worker may send the last ones again. */
  private static boolean isFinal(Run run, Instant now) {
    return run.hasEnded() && run.since().plus(TelemetrySender.DELIVERY_TIMEOUT).isBefore(now);
  }

  private boolean isChecked(Run run) {
    Check last = complete;
    return last != null && last.covers(run.id());
  }

  /**
   * Starts a check unless one is still going on. If it fails because Kafka does not answer, the
   * next call starts another one.
   */
  private synchronized void startCheck(Instant now) {
    if (running == null || running.isDone()) {
      Check started = new Check(runs.get(), now);
      running = whenStored.get().thenRun(() -> complete = started);
    }
  }
}
