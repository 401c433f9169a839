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
  private static final Duration RETRY_DELAY = Duration.ofMinutes(1);

  /** After an outage of the network, clients find the services again one by one. */
  private static final Duration RETRY_DELAY_AFTER_OUTAGE = Duration.ofSeconds(5);

  private final Function<RunToHelp, HelperSession> sessionFactory;
  private final Executor trainingThread;
  private final LongSupplier nanoTime;
  private volatile @Nullable HelperSession session;
  private volatile long startedAt;

  /**
   * @param trainingThread also trains this worker's own runs, one after another
   */
  public CurrentHelperSession(
      Function<RunToHelp, HelperSession> sessionFactory,
      Executor trainingThread,
      LongSupplier nanoTime) {
    this.sessionFactory = sessionFactory;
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
    Optional<RunToHelp> currentRun = Optional.ofNullable(current).map(HelperSession::runToHelp);
    Optional<RunToHelp> next = choice.apply(currentRun);
    if (next.equals(currentRun) && !(current != null && isRetryDue(current))) {
      return;
    }
    stop();
    next.ifPresent(this::start);
  }

  private boolean isRetryDue(HelperSession last) {
    return last.isStopped()
        && nanoTime.getAsLong() - startedAt
            > (last.endedByOutage() ? RETRY_DELAY_AFTER_OUTAGE : RETRY_DELAY).toNanos();
  }

  private void start(RunToHelp run) {
    HelperSession next = sessionFactory.apply(run);
    startedAt = nanoTime.getAsLong();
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
