package io.trainyard.node.messaging;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.journal.StreamPosition;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.contract.topic.Topics;
import io.trainyard.node.metrics.MetricNames;
import io.trainyard.store.log.LogWriter;
import io.trainyard.store.log.Partition;
import io.trainyard.store.log.RecordLog;
import io.trainyard.system.thread.DaemonThreads;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends metrics and log lines to the log. {@link #sendMetric} and {@link #sendLogLine} never block
 * and never throw: a separate thread sends from a bounded queue, which drops and counts the oldest
 * entry when it is full. Thread-safe.
 */
public final class TelemetrySender implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TelemetrySender.class);
  private static final int QUEUE_CAPACITY = 8_192;

  /**
   * The longest time until a metric arrives or is lost. After a crash, a single broker can need
   * more than 30 s to restart on a busy computer; the metrics of an epoch must survive that.
   */
  public static final Duration DELIVERY_TIMEOUT = Duration.ofMinutes(2);

  /**
   * Charts still move five times a second. Each request wakes the brokers, every node and
   * Cassandra; twenty of them a second take a third of a core from the training.
   */
  private static final Duration LINGER = Duration.ofMillis(200);

  private static final Duration POSITION_TIMEOUT = Duration.ofSeconds(4);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

  private final BlockingQueue<QueueItem> queue = new ArrayBlockingQueue<>(QUEUE_CAPACITY);
  private final LogWriter writer;
  private final RecordLog log;
  private final Map<Topics, Counter> sent = new EnumMap<>(Topics.class);
  private final Map<Topics, Counter> lost = new EnumMap<>(Topics.class);
  private final Thread sender;

  /** A flush blocks while the log is unavailable, and later entries must not wait behind it. */
  private final ExecutorService flusher =
      Executors.newSingleThreadExecutor(DaemonThreads.named("telemetry-flush"));

  private volatile boolean closing;

  private sealed interface QueueItem {
    record QueuedRecord(Topics topic, String key, Object value) implements QueueItem {}

    /** Reached when all earlier entries were passed to the writer. */
    record FlushMarker(CountDownLatch reached) implements QueueItem {}
  }

  public TelemetrySender(RecordLog log, MeterRegistry meters) {
    this.writer = log.writer("telemetry", DELIVERY_TIMEOUT, LINGER);
    this.log = log;
    for (Topics topic : new Topics[] {Topics.METRICS, Topics.LOGS}) {
      String name = topic.topicName();
      sent.put(topic, meters.counter(MetricNames.TELEMETRY_SENT, "topic", name));
      lost.put(topic, meters.counter(MetricNames.TELEMETRY_LOST, "topic", name));
    }
    this.sender = DaemonThreads.unstarted("telemetry", this::send);
    sender.start();
  }

  public void sendMetric(Metric metric) {
    enqueue(new QueueItem.QueuedRecord(Topics.METRICS, metric.runId(), metric));
  }

  /** A run's line goes to the partition of the run, any other to that of the node. */
  public void sendLogLine(LogLine line) {
    String key = line.runId() == null ? line.nodeId() : line.runId();
    enqueue(new QueueItem.QueuedRecord(Topics.LOGS, key, line));
  }

  /**
   * Returns the earliest possible position of the run's next metric. Blocks up to 4 s.
   *
   * @throws TrainyardException KAFKA_UNAVAILABLE
   */
  public StreamPosition metricsPosition(String runId) {
    return endPosition(Partition.ofKey(Topics.METRICS, runId));
  }

  public StreamPosition logsPosition(String runId) {
    return endPosition(Partition.ofKey(Topics.LOGS, runId));
  }

  /** Sends the earlier entries without waiting for more. Does not block. */
  public void sendNow() {
    // A full queue is being sent anyway.
    var _ = queue.offer(new QueueItem.FlushMarker(new CountDownLatch(1)));
  }

  /**
   * Waits until every earlier entry was acknowledged or dropped.
   *
   * @return false on timeout
   */
  public boolean flush(Duration limit) throws InterruptedException {
    CountDownLatch flushed = new CountDownLatch(1);
    QueueItem.FlushMarker flushMarker = new QueueItem.FlushMarker(flushed);
    long deadline = System.nanoTime() + limit.toNanos();
    return queue.offer(flushMarker, limit.toNanos(), TimeUnit.NANOSECONDS)
        && flushed.await(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
  }

  /** Sends the queued entries for at most 5 s, then closes. */
  @Override
  public void close() {
    closing = true;
    try {
      flush(CLOSE_TIMEOUT);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    sender.interrupt();
    flusher.shutdownNow();
    writer.close(Duration.ZERO);
  }

  private void enqueue(QueueItem.QueuedRecord entry) {
    if (closing) {
      countLost(entry.topic);
      return;
    }
    while (!queue.offer(entry)) {
      drop(queue.poll());
    }
  }

  private void drop(@Nullable QueueItem oldest) {
    if (oldest instanceof QueueItem.QueuedRecord queuedRecord) {
      countLost(queuedRecord.topic);
    } else if (oldest instanceof QueueItem.FlushMarker flushMarker) {
      flushMarker.reached.countDown();
    }
  }

  private void send() {
    try {
      while (!Thread.currentThread().isInterrupted()) {
        QueueItem queueItem = queue.take();
        if (queueItem instanceof QueueItem.QueuedRecord queuedRecord) {
          send(queuedRecord);
        } else if (queueItem instanceof QueueItem.FlushMarker flushMarker) {
          var _ =
              CompletableFuture.runAsync(writer::flush, flusher)
                  .thenRun(flushMarker.reached::countDown);
        }
      }
    } catch (InterruptedException | RejectedExecutionException e) {
      LOG.debug("The telemetry sender ends");
    }
  }

  private void send(QueueItem.QueuedRecord queued) {
    try {
      Partition partition = Partition.ofKey(queued.topic, queued.key);
      var _ =
          writer
              .send(RecordEncoder.encode(partition, queued.key, queued.value))
              .whenComplete((offset, failure) -> recordOutcome(queued.topic, failure));
    } catch (IllegalArgumentException e) {
      recordOutcome(queued.topic, e);
    }
  }

  private void recordOutcome(Topics topic, @Nullable Throwable failure) {
    if (failure == null) {
      counter(sent, topic).increment();
      return;
    }
    countLost(topic);
    LOG.atDebug()
        .addKeyValue("topic", topic.topicName())
        .setCause(failure)
        .log("A record was dropped");
  }

  private void countLost(Topics topic) {
    counter(lost, topic).increment();
  }

  private static Counter counter(Map<Topics, Counter> counters, Topics topic) {
    return Objects.requireNonNull(counters.get(topic));
  }

  private StreamPosition endPosition(Partition partition) {
    try {
      long offset =
          log.endOffset(partition).get(POSITION_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
      return new StreamPosition(partition.number(), offset);
    } catch (ExecutionException | TimeoutException e) {
      throw unavailable(partition, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw unavailable(partition, e);
    }
  }

  private static TrainyardException unavailable(Partition partition, Exception cause) {
    return new TrainyardException(
        ErrorCode.KAFKA_UNAVAILABLE, "The end of " + partition + " cannot be read.", cause);
  }
}
