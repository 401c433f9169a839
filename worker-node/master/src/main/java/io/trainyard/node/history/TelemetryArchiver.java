package io.trainyard.node.history;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.telemetry.Counting;
import io.trainyard.contract.topic.Topics;
import io.trainyard.node.metrics.MetricNames;
import io.trainyard.node.time.ExecutorShutdown;
import io.trainyard.store.log.LogException;
import io.trainyard.store.log.LogReader;
import io.trainyard.store.log.LogRecord;
import io.trainyard.store.log.Partition;
import io.trainyard.store.log.RecordLog;
import io.trainyard.system.thread.DaemonThreads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies metrics and log lines from the log to the run history, on its own thread. Offsets are
 * committed after a write, and writing the same records again has no effect, so none is lost or
 * duplicated if the process ends. If the history is unavailable, the same records are tried again.
 */
public final class TelemetryArchiver implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TelemetryArchiver.class);
  private static final Duration SHORT_POLL = Duration.ofMillis(25);
  private static final Duration LONG_POLL = Duration.ofMillis(500);
  private static final Duration FIRST_RETRY_DELAY = Duration.ofSeconds(1);
  private static final Duration MAX_RETRY_DELAY = Duration.ofSeconds(30);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);
  private static final List<Partition> PARTITIONS = Partition.allOf(Topics.METRICS, Topics.LOGS);

  /** This many polls take about two seconds during a run. */
  private static final int MAX_PENDING_POLLS = 10;

  private final LogReader reader;
  private final WakeablePoll poll;
  private final HistorySink sink;
  private final Predicate<String> removed;
  private final TelemetryDecoder decoder;
  private final Counter written;
  private final AtomicLong lag = new AtomicLong();
  private final StoredTelemetryWaiters waiters = new StoredTelemetryWaiters();
  private final Map<Partition, Long> storedOffsets = new ConcurrentHashMap<>();
  private final CountDownLatch closed = new CountDownLatch(1);
  private final List<LogRecord> pending = new ArrayList<>();
  private final Thread thread;
  private Duration retryDelay = FIRST_RETRY_DELAY;
  private int pendingPolls;

  /**
   * @param counting which log lines of a run count, by its id; must not block
   */
  public TelemetryArchiver(
      RecordLog log,
      HistorySink sink,
      Function<String, Counting> counting,
      Predicate<String> removed,
      MeterRegistry meters) {
    // With the pending records, a poll gives as many as fit into the time limit of a write.
    this.reader = log.groupReader("history", RecordLog.HISTORY_GROUP, HistorySink.MAX_BATCH / 2);
    this.poll = new WakeablePoll(reader);
    this.sink = sink;
    this.removed = removed;
    this.decoder =
        new TelemetryDecoder(
            counting, meters.counter(MetricNames.RECORDS_SKIPPED, "reader", "history"));
    this.written = meters.counter(MetricNames.HISTORY_WRITTEN);
    Gauge.builder(MetricNames.HISTORY_LAG, lag, AtomicLong::get).register(meters);
    this.thread = DaemonThreads.unstarted("history", this::run);
  }

  public void start() {
    thread.start();
  }

  /**
   * Completes when the history contains everything that the log has of these runs now. Fails if the
   * log is unavailable. Never completes while the history is unavailable or after {@link #close}.
   */
  public CompletableFuture<Void> whenStored(Collection<String> runIds) {
    return hurry(waiters.whenStored(runIds));
  }

  public CompletableFuture<Void> whenAllStored() {
    return hurry(waiters.whenStored(Set.copyOf(PARTITIONS)));
  }

  private CompletableFuture<Void> hurry(CompletableFuture<Void> stored) {
    poll.wake();
    return stored;
  }

  /**
   * Returns the offset before which the history contains every record of a run; empty until the
   * first records were read.
   */
  public OptionalLong storedBefore(Topics topic, String runId) {
    Long offset = storedOffsets.get(Partition.ofKey(topic, runId));
    return offset == null ? OptionalLong.empty() : OptionalLong.of(offset);
  }

  /** Waits up to 5 s for the current write. */
  @Override
  public void close() {
    closed.countDown();
    if (!thread.isAlive()) {
      reader.close();
      return;
    }
    reader.wakeup();
    var _ = ExecutorShutdown.await(thread, CLOSE_TIMEOUT);
  }

  private void run() {
    reader.assign(PARTITIONS);
    while (!isClosed()) {
      try {
        if (gather(poll.poll(() -> waiters.isEmpty() ? LONG_POLL : SHORT_POLL))
            || !waiters.isEmpty()) {
          storePending();
        }
      } catch (LogException.Interrupted e) {
        LOG.atDebug().log("The copying of telemetry to the history has ended");
        break;
      } catch (LogException e) {
        LOG.atWarn().addKeyValue("why", e.getMessage()).log("The history waits for the log");
        awaitRetry();
      }
    }
    reader.close();
  }

  /**
   * Adds the records of a poll, and returns whether it is time to write all pending ones. Metrics
   * are gathered, because each write takes processor time from the training. A log line, which also
   * ends each run, is written at once.
   */
  private boolean gather(List<LogRecord> polled) {
    pending.addAll(polled);
    return ++pendingPolls >= MAX_PENDING_POLLS
        || polled.isEmpty()
        || pending.size() >= HistorySink.MAX_BATCH / 2
        || polled.stream().anyMatch(record -> record.partition().topic() == Topics.LOGS);
  }

  private void storePending() {
    List<LogRecord> records = List.copyOf(pending);
    pending.clear();
    pendingPolls = 0;
    store(records);
    measureLag();
    if (!isClosed()) {
      PARTITIONS.forEach(p -> storedOffsets.put(p, reader.position(p)));
      waiters.completeReached(reader);
    }
  }

  private void store(List<LogRecord> records) {
    if (records.isEmpty()) {
      return;
    }
    TelemetryDecoder.TelemetryBatch batch = decoder.decode(records);
    while (!isClosed()) {
      if (write(batch)) {
        Map<Partition, Long> next = new HashMap<>();
        records.forEach(record -> next.put(record.partition(), record.offset() + 1));
        // If the commit fails, a restart writes the same records again without effect.
        reader.commit(next);
        written.increment(batch.size());
        retryDelay = FIRST_RETRY_DELAY;
        return;
      }
      measureLagWithUnwritten(records);
      awaitRetry();
    }
  }

  private boolean write(TelemetryDecoder.TelemetryBatch batch) {
    try {
      sink.write(batch, removed);
      return true;
    } catch (InterruptedException e) {
      throw new LogException.Interrupted(e);
    } catch (ExecutionException | CompletionException | TimeoutException | TrainyardException e) {
      LOG.atWarn()
          .addKeyValue("records", batch.size())
          .addKeyValue("why", String.valueOf(e.getMessage()))
          .log("The history cannot be written at the moment; the records stay in the log");
      return false;
    }
  }

  private void awaitRetry() {
    try {
      if (closed.await(retryDelay.toMillis(), TimeUnit.MILLISECONDS)) {
        LOG.atDebug().log("The copying of telemetry to the history has ended");
      }
    } catch (InterruptedException e) {
      throw new LogException.Interrupted(e);
    }
    Duration doubled = retryDelay.multipliedBy(2);
    retryDelay = doubled.compareTo(MAX_RETRY_DELAY) > 0 ? MAX_RETRY_DELAY : doubled;
  }

  private void measureLag() {
    lag.set(PARTITIONS.stream().mapToLong(reader::lag).sum());
  }

  /** A reader does not update its own lag while nothing is fetched. */
  private void measureLagWithUnwritten(List<LogRecord> unwritten) {
    try {
      long unread =
          reader.endOffsets(PARTITIONS).entrySet().stream()
              .mapToLong(end -> end.getValue() - reader.position(end.getKey()))
              .sum();
      lag.set(unread + unwritten.size());
    } catch (LogException.Interrupted e) {
      throw e;
    } catch (LogException e) {
      LOG.atDebug().setCause(e).log("The lag of the history is unknown at the moment");
    }
  }

  private boolean isClosed() {
    return closed.getCount() == 0;
  }
}
