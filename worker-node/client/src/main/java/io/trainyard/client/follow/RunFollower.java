package io.trainyard.client.follow;

import io.trainyard.client.TrainyardClient;
import io.trainyard.client.stream.EventStream;
import io.trainyard.client.stream.RunChange;
import io.trainyard.client.stream.StreamEvent;
import io.trainyard.client.stream.StreamListener;
import io.trainyard.contract.error.ErrorType;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Follows a run from its beginning to its end. The listener receives each metric, log line and
 * state change once and in order, even if the event stream breaks or starts again. A change with
 * {@code resumedFrom} takes back the metrics of earlier attempts above that iteration.
 *
 * <p>One thread waits for the end. The listener is called by the stream's thread, and sometimes by
 * the waiting one, but never by both at once.
 */
public final class RunFollower implements AutoCloseable {
  private static final Duration TICK = Duration.ofMillis(200);

  private final TrainyardClient client;
  private final String runId;
  private final StreamListener listener;
  private final Timeouts timeouts;
  private final ReceivedRunEvents received = new ReceivedRunEvents();
  private final Semaphore endSignals = new Semaphore(0);
  private final EventStream stream;

  // The next fields are written while holding this object's lock.
  private String reason = "";
  private boolean closed;
  private boolean connected;
  private volatile RunState state = RunState.QUEUED;
  private volatile boolean streamEnded;
  private volatile @Nullable RuntimeException failure;

  private volatile long lastAnswerAt = System.nanoTime();

  // Used only by the thread that waits for the end.
  private long lastRequestAt = lastAnswerAt;
  private @Nullable RunView ended;

  /**
   * Time limits.
   *
   * @param quiet time without events before the follower asks for the run
   * @param tail time without a connection before the follower of an ended run waits for no more
   * @param contact time without any answer before the follower gives up
   */
  record Timeouts(Duration quiet, Duration tail, Duration contact) {
    static Timeouts of(Duration contact) {
      return new Timeouts(Duration.ofSeconds(5), Duration.ofSeconds(15), contact);
    }
  }

  /**
   * Opens the event stream of a run.
   *
   * @param contactTimeout how long the cluster may give no answer before {@link #awaitEnd} fails
   */
  public RunFollower(
      TrainyardClient client, String runId, StreamListener listener, Duration contactTimeout) {
    this(client, runId, "", listener, Timeouts.of(contactTimeout));
  }

  /**
   * Follows a run from the end of its history instead of from its beginning.
   *
   * @param lastEventId the event id at the end of the history
   */
  public RunFollower(
      TrainyardClient client,
      String runId,
      String lastEventId,
      StreamListener listener,
      Duration contactTimeout) {
    this(client, runId, lastEventId, listener, Timeouts.of(contactTimeout));
  }

  RunFollower(
      TrainyardClient client,
      String runId,
      String lastEventId,
      StreamListener listener,
      Timeouts timeouts) {
    this.client = client;
    this.runId = runId;
    this.listener = listener;
    this.timeouts = timeouts;
    this.stream = client.streamAfter(lastEventId, runId, this::receive);
  }

  /**
   * Waits until the run has ended and its last events have arrived.
   *
   * @throws TrainyardException if a node refuses the stream, or no node answers for too long; a
   *     failure of the listener is thrown here, too
   */
  public RunView awaitEnd() throws InterruptedException {
    Optional<RunView> end = Optional.empty();
    while (end.isEmpty()) {
      end = awaitEnd(TICK);
    }
    return end.get();
  }

  /** Like {@link #awaitEnd()}, but returns nothing if the limit passes first. */
  public Optional<RunView> awaitEnd(Duration limit) throws InterruptedException {
    long from = System.nanoTime();
    Duration pause = limit.compareTo(TICK) < 0 ? limit : TICK;
    Optional<RunView> end = findEnd();
    while (end.isEmpty() && !isOlder(from, limit)) {
      var _ = endSignals.tryAcquire(pause.toNanos(), TimeUnit.NANOSECONDS);
      end = findEnd();
    }
    return end;
  }

  /** Closes the stream. Afterwards the listener is not called any more. */
  @Override
  public void close() {
    stream.close();
    synchronized (this) {
      closed = true;
    }
  }

  private synchronized void receive(StreamEvent event) {
    if (received.isNew(event)) {
      deliver(event);
    }
    if (event instanceof StreamEvent.Disconnected) {
      connected = false;
    } else {
      connected = true;
      lastAnswerAt = System.nanoTime();
    }
  }

  private void deliver(StreamEvent event) {
    if (closed) {
      return;
    }
    try {
      listener.on(event);
    } catch (RuntimeException e) {
      fail(e);
      return;
    }
    if (event instanceof StreamEvent.Refused refused) {
      fail(refused.why());
    } else if (event instanceof StreamEvent.End) {
      streamEnded = true;
      endSignals.release();
    } else if (event instanceof StreamEvent.Change change) {
      entered(change.change());
    }
  }

  private void fail(RuntimeException why) {
    closed = true;
    failure = why;
    endSignals.release();
  }

  private void entered(RunChange change) {
    reason = String.valueOf(change.reason());
    state = change.state();
    if (state.isTerminal()) {
      endSignals.release();
    }
  }

  private Optional<RunView> findEnd() {
    RuntimeException why = failure;
    if (why != null) {
      throw why;
    }
    if (ended == null && (streamEnded || state.isTerminal() || isQuiet())) {
      ended = findEndedRun();
    }
    boolean complete = ended != null && isTailOver();
    return complete ? Optional.ofNullable(ended) : Optional.empty();
  }

  /**
   * Waits while the listener handles an event, because more events may follow it. An open stream
   * may be silent for some time before its last events, too.
   */
  private synchronized boolean isTailOver() {
    return streamEnded || isOlder(lastAnswerAt, connected ? timeouts.contact() : timeouts.tail());
  }

  /** Asks earlier for a queued run, because no event announces a new reason for waiting. */
  private boolean isQuiet() {
    Duration quiet = timeouts.quiet().dividedBy(state == RunState.QUEUED ? 5 : 1);
    return isOlder(lastAnswerAt, quiet) && isOlder(lastRequestAt, quiet);
  }

  private @Nullable RunView findEndedRun() {
    lastRequestAt = System.nanoTime();
    try {
      RunView run = client.runs().find(runId);
      lastAnswerAt = System.nanoTime();
      deliverReason(run);
      return run.state().isTerminal() ? run : null;
    } catch (TrainyardException e) {
      ErrorType type = e.code().type();
      boolean passing = type == ErrorType.EXTERNAL || type == ErrorType.RESOURCES;
      if (!passing || isOlder(lastAnswerAt, timeouts.contact())) {
        throw e;
      }
      return null;
    }
  }

  private synchronized void deliverReason(RunView run) {
    boolean waits = run.state() == RunState.QUEUED && state == RunState.QUEUED;
    // Neither does an event announce that a script has lost contact, or has returned.
    boolean reports =
        run.script() != null && run.state() == RunState.RUNNING && state == RunState.RUNNING;
    if ((waits || reports) && !reason.equals(run.reason())) {
      deliver(new StreamEvent.Change(RunChange.ofWaiting(run)));
    }
  }

  private static boolean isOlder(long since, Duration age) {
    return Duration.ofNanos(System.nanoTime() - since).compareTo(age) > 0;
  }
}
