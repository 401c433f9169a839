package io.trainyard.node.live;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.node.metrics.MetricNames;
import io.trainyard.node.service.EventStreams;
import io.trainyard.node.service.EventStreams.Subscriber;
import io.trainyard.node.service.EventStreams.Subscription;
import io.trainyard.node.time.ExecutorShutdown;
import io.trainyard.store.log.LogException;
import io.trainyard.store.log.RecordLog;
import io.trainyard.system.thread.DaemonThreads;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves a node's event streams: log lines, metrics, states and results, read from the log once and
 * sent to any number of clients. Create it before the journal is replayed, so that it sees every
 * state change. Thread-safe.
 */
public final class LiveStream implements EventStreams, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LiveStream.class);
  private static final int DELIVERY_THREADS = 2;
  private static final int CATCH_UP_THREADS = 3;
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);
  private static final long RETRY_MILLIS = 500;
  private static final long POLL_MILLIS = 20;

  private final RecordLog log;
  private final String clusterId;
  private final JournalRunStates states;
  private final LiveStreamLimits limits;
  private final RecentStateChanges recentChanges = new RecentStateChanges();
  private final LiveEventBroadcaster broadcaster = new LiveEventBroadcaster();
  private final LiveEventDecoder decoder;
  private final SubscriptionCatchUp catchUp;
  private final TelemetryTailReader tailReader;
  private final Counter stalled;
  private final Map<String, Counter> declared = new HashMap<>();
  private final Set<LiveSubscription> subscriptions = ConcurrentHashMap.newKeySet();
  private final Deque<PastEventReader> idleReaders = new ArrayDeque<>();
  private final ScheduledThreadPoolExecutor deliveryPool = pool("live-deliver", DELIVERY_THREADS);
  private final ScheduledThreadPoolExecutor catchUpPool = pool("live-past", CATCH_UP_THREADS);
  private volatile boolean closed;

  /**
   * @param clusterId a permanent id, so that event ids of other clusters are recognised
   */
  public LiveStream(
      RecordLog log,
      String clusterId,
      JournalRunStates states,
      MeterRegistry meters,
      LiveStreamLimits limits) {
    this.log = log;
    this.clusterId = clusterId;
    this.states = states;
    this.limits = limits;
    this.decoder =
        new LiveEventDecoder(states, meters.counter(MetricNames.RECORDS_SKIPPED, "reader", "live"));
    this.catchUp = new SubscriptionCatchUp(states, recentChanges, broadcaster);
    this.tailReader = new TelemetryTailReader(log, broadcaster, decoder);
    this.stalled = meters.counter(MetricNames.LIVE_STALLED);
    // Registered at the start, because Prometheus cannot see an increase of a counter that appears
    // with its first event.
    for (String event : List.of(LiveEventJson.GAP, LiveEventJson.RESET)) {
      declared.put(event, meters.counter(MetricNames.LIVE_DECLARED, MetricNames.EVENT, event));
    }
    Gauge.builder(MetricNames.LIVE_STREAMS, subscriptions, Set::size).register(meters);
    states.listen(this::publishChange, recentChanges::setEnded);
  }

  /**
   * Tells that the journal was read from this offset on, so that clients that ask for earlier state
   * changes learn that these are missing. Call it before {@link #start}.
   */
  public void setFirstJournalOffset(long offset) {
    long first = Math.max(offset, states.firstReported());
    recentChanges.forgetBefore(2 * first);
    broadcaster.forgetChangesBefore(2 * first);
  }

  /** Starts to read. Otherwise the first subscription does so, and takes a moment longer. */
  public void start() {
    tailReader.start();
  }

  @Override
  public Subscription subscribe(
      @Nullable String runId, @Nullable String lastEventId, Subscriber subscriber) {
    if (runId != null && states.find(runId).isEmpty()) {
      throw new TrainyardException(ErrorCode.RUN_NOT_FOUND, "There is no run " + runId + ".");
    }
    StreamScope scope = StreamScope.of(runId);
    EventIdCodec idCodec = new EventIdCodec(clusterId, scope);
    StreamCursor resumed = lastEventId == null ? null : idCodec.read(lastEventId).orElse(null);
    StreamCursor start =
        (tailReader.awaitStart() ? catchUp.startCursor(scope) : Optional.<StreamCursor>empty())
            .orElseThrow(() ->
                new TrainyardException(
                    ErrorCode.KAFKA_UNAVAILABLE, "The event stream is not ready yet; try again."));
    LiveSubscription stream =
        new LiveSubscription(
            scope, idCodec, resumed == null ? start : resumed, subscriber, this, limits);
    register(stream);
    if (lastEventId != null && resumed == null) {
      stream.reset(start, "The id belongs to another run or cluster; the stream starts again.");
    }
    stream.start();
    return stream;
  }

  /**
   * Returns the id with which a new stream of a run starts at these offsets instead of at the
   * beginning of the run. Empty until this stream has found the end of the log.
   */
  public Optional<String> eventIdAt(String runId, long metricsOffset, long logsOffset) {
    StreamScope scope = StreamScope.of(runId);
    return catchUp
        .startCursor(scope)
        .map(cursor -> {
          cursor.advance(scope.telemetrySources().get(0), metricsOffset);
          cursor.advance(scope.telemetrySources().get(1), logsOffset);
          return new EventIdCodec(clusterId, scope).write(cursor);
        });
  }

  private synchronized void register(LiveSubscription stream) {
    if (closed) {
      throw new TrainyardException(ErrorCode.NOT_READY, "The node is shutting down.");
    }
    if (subscriptions.size() >= limits.maxStreams()) {
      throw new TrainyardException(
          ErrorCode.TOO_MANY_STREAMS, limits.maxStreams() + " streams are already open.");
    }
    subscriptions.add(stream);
  }

  private void publishChange(RunStateChange change) {
    List<LiveEvent> events = LiveEventJson.of(change);
    recentChanges.add(events);
    events.forEach(broadcaster::publish);
  }

  private void catchUp(LiveSubscription stream) {
    if (!stream.isOpen()) {
      return;
    }
    SubscriptionCatchUp.Result result =
        catchUp.joinBroadcast(stream) ? SubscriptionCatchUp.Result.DONE : read(stream);
    if (result == SubscriptionCatchUp.Result.NOTHING_YET) {
      later(catchUpPool, () -> tryCatchUp(stream), POLL_MILLIS);
    } else {
      stream.caughtUp();
    }
  }

  private SubscriptionCatchUp.Result read(LiveSubscription stream) {
    PastEventReader reader = borrowReader();
    try {
      if (!stream.isCursorValidated()) {
        catchUp.validateCursor(stream, reader);
        stream.setCursorValidated(true);
      }
      SubscriptionCatchUp.Result result = catchUp.readNext(stream, reader);
      returnReader(reader);
      return result;
    } catch (LogException e) {
      stream.setCursorValidated(false);
      reader.close();
      throw e;
    }
  }

  private void tryCatchUp(LiveSubscription stream) {
    try {
      catchUp(stream);
    } catch (LogException e) {
      LOG.atWarn()
          .addKeyValue("why", e.getMessage())
          .log("Past events cannot be read at the moment; trying again");
      later(catchUpPool, () -> tryCatchUp(stream), RETRY_MILLIS);
    } catch (RuntimeException e) {
      LOG.error("A stream failed while reading past events", e);
      stream.fail("The stream failed because of an internal error.");
    }
  }

  private PastEventReader borrowReader() {
    synchronized (idleReaders) {
      PastEventReader idle = idleReaders.poll();
      return idle == null ? new PastEventReader(log, decoder) : idle;
    }
  }

  private void returnReader(PastEventReader reader) {
    synchronized (idleReaders) {
      if (!closed) {
        idleReaders.push(reader);
        return;
      }
    }
    reader.close();
  }

  @Override
  public void close() {
    synchronized (this) {
      closed = true;
    }
    tailReader.close();
    subscriptions.forEach(stream -> stream.fail("The node is shutting down."));

    catchUpPool.shutdown();
    deliveryPool.shutdown();
    ExecutorShutdown.awaitOrInterrupt(catchUpPool, CLOSE_TIMEOUT);
    ExecutorShutdown.awaitOrInterrupt(deliveryPool, CLOSE_TIMEOUT);
    synchronized (idleReaders) {
      idleReaders.forEach(PastEventReader::close);
      idleReaders.clear();
    }
  }

  private static ScheduledThreadPoolExecutor pool(String name, int threads) {
    return new ScheduledThreadPoolExecutor(threads, DaemonThreads.named(name));
  }

  /** Runs a subscription's delivery after the delay, unless all streams are closed. */
  void deliver(Runnable delivery, long delayMillis) {
    later(deliveryPool, delivery, delayMillis);
  }

  /** Reads past events for the subscription on another thread, then calls {@code caughtUp}. */
  void readPast(LiveSubscription stream) {
    later(catchUpPool, () -> tryCatchUp(stream), 0);
  }

  void countStalled() {
    stalled.increment();
  }

  /** Counts a gap or a restart that a stream has reported with an event of this name. */
  void countDeclared(String event) {
    Objects.requireNonNull(declared.get(event)).increment();
  }

  void remove(LiveSubscription stream) {
    broadcaster.leave(stream);
    subscriptions.remove(stream);
  }

  private static void later(ScheduledThreadPoolExecutor pool, Runnable task, long delayMillis) {
    if (!pool.isShutdown()) {
      var _ = pool.schedule(task, delayMillis, TimeUnit.MILLISECONDS);
    }
  }
}
