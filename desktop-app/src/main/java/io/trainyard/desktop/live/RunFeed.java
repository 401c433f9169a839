package io.trainyard.desktop.live;

import io.trainyard.client.TrainyardClient;
import io.trainyard.client.follow.RunFollower;
import io.trainyard.client.stream.StreamEvent;
import io.trainyard.contract.error.ErrorType;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.journal.StreamPosition;
import io.trainyard.contract.run.AttemptView;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.telemetry.LiveDataStart;
import io.trainyard.desktop.live.FeedStatus.Source;
import io.trainyard.desktop.live.RunDataReader.Location;
import io.trainyard.system.thread.DaemonThreads;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.WakeupException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows one run on a thread. It starts with the master's history, which has a limited number of
 * points for a run of any length. An active run continues from the end of the history, directly
 * from the Kafka brokers, or from the master's event stream while no broker is reachable. While the
 * history is unavailable, live data starts at the beginning of the run. The feed ends with the run
 * or when closed.
 */
final class RunFeed implements LiveFeeds.Feed {
  private static final Logger LOG = LoggerFactory.getLogger(RunFeed.class);
  private static final Duration POLL = Duration.ofMillis(200);
  private static final Duration RUN_CHECK_INTERVAL = Duration.ofSeconds(2);
  private static final Duration ATTEMPT_POLL_INTERVAL = Duration.ofMillis(500);
  private static final Duration BROKER_RETRY_INTERVAL = Duration.ofSeconds(20);

  /** A short limit for the first attempt, because charts stay empty until it ends. */
  private static final Duration FIRST_BROKER_TIMEOUT = Duration.ofSeconds(1);

  /** A longer limit for later attempts, while the master's stream delivers. */
  private static final Duration BROKER_RETRY_TIMEOUT = Duration.ofSeconds(5);

  private static final Duration CONTACT_TIMEOUT = Duration.ofMinutes(5);

  /** Charts stay empty for this time at most. */
  private static final Duration HISTORY_TIMEOUT = Duration.ofSeconds(10);

  private final Supplier<TrainyardClient> cluster;
  private final String runId;
  private final FeedDeduplicator delivery;
  private final CountDownLatch closed = new CountDownLatch(1);
  private final BrokerConnection brokers;
  private final Duration brokerRetryInterval;
  private final HistoryLoader history;

  /** Whether the listener lacks a part of the run that only the history has. */
  private volatile boolean incomplete;

  private volatile boolean script;

  RunFeed(Supplier<TrainyardClient> cluster, String runId, FeedDeduplicator delivery) {
    this(
        cluster,
        runId,
        delivery,
        location -> KafkaRunDataReader.open(location, broker -> cluster.get().checkOwner(broker)),
        BROKER_RETRY_INTERVAL);
  }

  /** Lets tests use other brokers. */
  RunFeed(
      Supplier<TrainyardClient> cluster,
      String runId,
      FeedDeduplicator delivery,
      RunDataReader.Factory factory,
      Duration brokerRetryInterval) {
    this.cluster = cluster;
    this.brokers = new BrokerConnection(factory);
    this.brokerRetryInterval = brokerRetryInterval;
    this.runId = runId;
    this.delivery = delivery;
    this.history = new HistoryLoader(this::loadStored, brokerRetryInterval);
  }

  void start() {
    DaemonThreads.start("feed-" + runId, this::run);
  }

  @Override
  public void close() {
    closed.countDown();
    delivery.stop();
    brokers.wakeUp();
  }

  private void run() {
    try {
      boolean over = false;
      while (!over && !isClosed()) {
        over = step();
      }
    } catch (InterruptedException e) {
      LOG.atDebug().addKeyValue("runId", runId).log("The live feed was interrupted");
      Thread.currentThread().interrupt();
    } finally {
      delivery.setSource(Source.NONE);
    }
  }

  /** Returns true when the feed is complete. */
  private boolean step() throws InterruptedException {
    try {
      RunView run = cluster.get().runs().find(runId);
      script = run.script() != null;
      if (run.state().isTerminal()) {
        deliver(loadStored());
        return true;
      }
      Optional<AttemptView> first = firstAttempt(run);
      return first.isPresent() ? followAttempt(first.get()) : pause(ATTEMPT_POLL_INTERVAL);
    } catch (TrainyardException e) {
      boolean forGood = e.code().type() == ErrorType.USER;
      LOG.atDebug().setCause(e).addKeyValue("runId", runId).log("The run could not be read");
      return forGood || pause(RUN_CHECK_INTERVAL);
    }
  }

  /** The first attempt that trained. An attempt without offsets never did. */
  private static Optional<AttemptView> firstAttempt(RunView run) {
    return run.attempts().stream().filter(a -> a.metrics() != null && a.logs() != null).findFirst();
  }

  private boolean followAttempt(AttemptView first) throws InterruptedException {
    var _ = history.start();
    TrainyardClient client = cluster.get();
    List<String> addresses =
        BrokerConnection.reachable(client.cluster().view().kafka(), client.master());
    // People get no secret of the brokers.
    boolean useBrokers = !addresses.isEmpty() && client.people().me().submitter() == null;
    Map<String, String> login = useBrokers ? client.cluster().kafkaClient().properties() : Map.of();
    Optional<StoredTelemetry> stored = history.load(HISTORY_TIMEOUT);
    stored.ifPresent(this::deliver);
    incomplete = stored.isEmpty();
    LiveDataStart end = stored.map(StoredTelemetry::end).orElse(null);
    StreamPosition metrics = first.metrics();
    StreamPosition logs = first.logs();
    if (!useBrokers || metrics == null || logs == null) {
      return readMasterStream(client, end, null);
    }
    Location location =
        new Location(
            addresses,
            login,
            runId,
            end == null ? metrics : later(metrics, end.metrics()),
            end == null ? logs : later(logs, end.logs()));
    RunDataReader direct = brokers.isLost() ? null : brokers.open(location, FIRST_BROKER_TIMEOUT);
    return direct == null ? readMasterStream(client, end, location) : readBrokers(direct);
  }

  private static StreamPosition later(StreamPosition first, StreamPosition second) {
    return second.offset() > first.offset() ? second : first;
  }

  private boolean readBrokers(RunDataReader open) {
    try (RunDataReader records = open) {
      delivery.setSource(Source.KAFKA);
      return readToEnd(records);
    } catch (WakeupException e) {
      return isClosed();
    } catch (KafkaException e) {
      brokers.lost(e);
      return false;
    } finally {
      brokers.release();
    }
  }

  private boolean readToEnd(RunDataReader records) {
    long checked = System.nanoTime();
    while (!isClosed() && !canBeCompleted()) {
      RunDataReader.Batch batch = records.poll(POLL);
      delivery.deliverLive(batch.metrics());
      delivery.deliverLogs(batch.logs());
      if (System.nanoTime() - checked > RUN_CHECK_INTERVAL.toNanos()) {
        // Ask for the state first: all records of an ended run are then before the end of the
        // topic.
        boolean ended = cluster.get().runs().find(runId).state().isTerminal();
        if (records.isAtEnd() && ended) {
          // The next step loads from the history what Kafka did not deliver.
          return false;
        }
        checked = System.nanoTime();
      }
    }
    return isClosed();
  }

  /** Whether the history has become available, with which the next step starts again. */
  private boolean canBeCompleted() {
    return incomplete && history.isLoaded();
  }

  /**
   * Reads the master's event stream until it ends or a broker answers. It stays open while brokers
   * are tried.
   *
   * @param end the end of the history; null to start at the beginning of the run
   * @param location null if there is no broker to try
   */
  private boolean readMasterStream(
      TrainyardClient client, @Nullable LiveDataStart end, @Nullable Location location)
      throws InterruptedException {
    delivery.setSource(Source.SSE);
    RunDataReader direct = null;
    try (RunFollower follower = openStream(client, end)) {
      while (direct == null && !isClosed()) {
        direct = location == null ? null : brokers.open(location, BROKER_RETRY_TIMEOUT);
        if (direct == null && (awaitEnd(follower, client) || canBeCompleted())) {
          // The next step loads from the history what the stream did not deliver.
          return false;
        }
      }
    }
    return direct == null || readBrokers(direct);
  }

  private RunFollower openStream(TrainyardClient client, @Nullable LiveDataStart end) {
    return end == null
        ? new RunFollower(client, runId, this::receive, CONTACT_TIMEOUT)
        : new RunFollower(client, runId, end.eventId(), this::receive, CONTACT_TIMEOUT);
  }

  private void receive(StreamEvent event) {
    if (event instanceof StreamEvent.Point point) {
      delivery.deliverLive(List.of(point.metric()));
    } else if (event instanceof StreamEvent.Log log) {
      delivery.deliverLogs(List.of(log.line()));
    } else if (event instanceof StreamEvent.Unknown unknown) {
      LOG.atWarn().log("An event cannot be read: {}", unknown.text());
    } else if (event instanceof StreamEvent.Gap) {
      fillGap();
    } else if (event instanceof StreamEvent.End || event instanceof StreamEvent.Refused) {
      brokers.wakeUp();
    }
  }

  /**
   * Loads the history before the next event, because a newer point would hide the missing ones.
   * Resets only afterwards, so that the old points stay visible until then.
   */
  private void fillGap() {
    try {
      StoredTelemetry whole = loadStored();
      delivery.reset();
      delivery.deliverStored(whole);
    } catch (TrainyardException e) {
      LOG.atInfo()
          .addKeyValue("why", e.getMessage())
          .log("The history of a run is unavailable; its curves have a gap");
      incomplete = true;
    }
  }

  /** The stream also ends with its client: after a switch of the mode, there may be brokers. */
  private boolean awaitEnd(RunFollower follower, TrainyardClient client)
      throws InterruptedException {
    long until = System.nanoTime() + brokerRetryInterval.toNanos();
    boolean ended = false;
    while (!ended && !isClosed() && System.nanoTime() < until) {
      ended = follower.awaitEnd(POLL).isPresent() || !client.equals(cluster.get());
    }
    return ended;
  }

  private StoredTelemetry loadStored() {
    return StoredTelemetry.load(cluster.get(), runId, script);
  }

  private void deliver(StoredTelemetry stored) {
    if (incomplete) {
      delivery.reset();
      incomplete = false;
    }
    delivery.deliverStored(stored);
    if (stored.end() != null) {
      delivery.continueAfterHistory();
    }
  }

  private boolean isClosed() {
    return closed.getCount() == 0;
  }

  /** Waits for this time or until closed. Returns true if closed. */
  private boolean pause(Duration length) throws InterruptedException {
    return closed.await(length.toMillis(), TimeUnit.MILLISECONDS);
  }
}
