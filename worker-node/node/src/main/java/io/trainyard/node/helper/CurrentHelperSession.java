package io.trainyard.node.helper;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The help that a free worker gives, to one attempt at a time. */
public final class CurrentHelperSession {
  /** Help that failed or was not needed is offered again after this time. */
  private static final Duration RETRY = Duration.ofMinutes(1);

  /** After an outage of the network, clients find the services again one by one. */
  private static final Duration RETRY_AFTER_OUTAGE = Duration.ofSeconds(5);

  private final Function<RunToHelp, HelperSession> sessions;
  private final Executor trainingThread;
  private final LongSupplier nanoTime;
  private volatile @Nullable HelperSession session;
  private volatile long started;

  /**
   * @param trainingThread also trains this worker's own runs, one after another
   */
  public CurrentHelperSession(
      Function<RunToHelp, HelperSession> sessions, Executor trainingThread, LongSupplier nanoTime) {
    this.sessions = sessions;
    this.trainingThread = trainingThread;
    this.nanoTime = nanoTime;
  }

  /**
   * Helps with the chosen attempt from now on.
   *
   * @param choice receives the attempt that the worker helps with now
   */
  public void choose(UnaryOperator<Optional<RunToHelp>> choice) {
    HelperSession current = session;
    Optional<RunToHelp> now = Optional.ofNullable(current).map(HelperSession::runToHelp);
    Optional<RunToHelp> next = choice.apply(now);
    if (next.equals(now) && !(current != null && isDueAgain(current))) {
      return;
    }
    stop();
    next.ifPresent(this::start);
  }

  private boolean isDueAgain(HelperSession last) {
    return last.isStopped()
        && nanoTime.getAsLong() - started
            > (last.endedByOutage() ? RETRY_AFTER_OUTAGE : RETRY).toNanos();
  }

  private void start(RunToHelp run) {
    HelperSession next = sessions.apply(run);
    started = nanoTime.getAsLong();
    session = next;
    trainingThread.execute(next);
  }

  /** Frees the training thread before the helper's next iteration. */
  public void stop() {
    HelperSession current = session;
    if (current != null) {
      current.stop();
      session = null;
    }
  }

  public boolean isActive() {
    return session != null;
  }

  /** Empty while the help is only offered. */
  public Optional<String> helpedRun() {
    return Optional.ofNullable(session)
        .filter(HelperSession::isWorking)
        .map(session -> session.runToHelp().runId());
  }
}
