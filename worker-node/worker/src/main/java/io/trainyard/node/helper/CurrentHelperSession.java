package io.trainyard.node.helper;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Holds the one {@link HelperSession} of an idle worker, and starts, replaces and stops it. */
public final class CurrentHelperSession {
  /**
   * A session that has failed or was not needed is started again this long after its last start.
   */
  private static final Duration RETRY_DELAY = Duration.ofMinutes(1);

  /**
   * The delay is short after a network outage, because the clients of the services reconnect one by
   * one.
   */
  private static final Duration RETRY_DELAY_AFTER_OUTAGE = Duration.ofSeconds(5);

  private final Function<RunToHelp, HelperSession> sessionFactory;
  private final Executor trainingThread;
  private final LongSupplier nanoTime;
  private volatile @Nullable HelperSession session;
  private volatile long startedAt;

  /**
   * @param trainingThread runs the sessions and also this worker's own runs, one after another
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
   * Switches to the chosen run, or restarts an ended session for the same run when its retry is
   * due.
   *
   * @param choice maps the run that the worker helps with now to the one that it should help with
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

  /** Stops the session, which frees the training thread before its next iteration. */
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

  /**
   * Returns the id of the run for which this worker computes. It is empty while help is only
   * offered.
   */
  public Optional<String> helpedRun() {
    return Optional.ofNullable(session)
        .filter(HelperSession::isWorking)
        .map(session -> session.runToHelp().runId());
  }
}
