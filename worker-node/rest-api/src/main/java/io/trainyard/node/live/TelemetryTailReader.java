package io.trainyard.node.live;

import io.trainyard.contract.topic.Topics;
import io.trainyard.store.log.LogException;
import io.trainyard.store.log.LogReader;
import io.trainyard.store.log.LogRecord;
import io.trainyard.store.log.Partition;
import io.trainyard.store.log.Reading;
import io.trainyard.store.log.RecordLog;
import io.trainyard.system.thread.DaemonThreads;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads all new metrics and log lines, once for the whole node, on its own thread. */
final class TelemetryTailReader implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TelemetryTailReader.class);
  private static final Duration POLL = Duration.ofMillis(500);
  private static final Duration RETRY_DELAY = Duration.ofMillis(500);
  private static final List<Partition> PARTITIONS = Partition.allOf(Topics.METRICS, Topics.LOGS);

  private final LiveEventBroadcaster broadcaster;
  private final LiveEventDecoder decoder;
  private final LogReader reader;
  private final CountDownLatch closed = new CountDownLatch(1);
  private final CountDownLatch started = new CountDownLatch(1);
  private final Thread thread;

  TelemetryTailReader(RecordLog log, LiveEventBroadcaster broadcaster, LiveEventDecoder decoder) {
    this.broadcaster = broadcaster;
    this.decoder = decoder;
    this.reader = log.reader("live-tail", Reading.TAIL);
    this.thread = DaemonThreads.unstarted("live-tail", this::run);
  }

  synchronized void start() {
    if (thread.getState() == Thread.State.NEW && closed.getCount() > 0) {
      thread.start();
    }
  }

  /**
   * Starts if need be, and returns whether it has found the end of the log within a few seconds.
   */
  boolean awaitStart() {
    start();
    try {
      return started.await(10, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  @Override
  public synchronized void close() {
    closed.countDown();
    if (thread.isAlive()) {
      reader.wakeup();
    } else {
      reader.close();
    }
  }

  private void run() {
    boolean positioned = false;
    while (closed.getCount() > 0) {
      try {
        if (!positioned) {
          seekToEnd();
          positioned = true;
        }
        reader.poll(POLL).forEach(this::publish);
      } catch (LogException.Interrupted e) {
        LOG.debug("The live tail ends");
        break;
      } catch (LogException.OffsetGone e) {
        LOG.warn("The position of the tail reader no longer exists; starting at the end", e);
        positioned = false;
      } catch (LogException e) {
        LOG.atWarn()
            .addKeyValue("why", e.getMessage())
            .log("New metrics and logs cannot be read at the moment; trying again");
        pause();
      }
    }
    reader.close();
  }

  private void pause() {
    try {
      if (closed.await(RETRY_DELAY.toMillis(), TimeUnit.MILLISECONDS)) {
        LOG.debug("The live tail ends");
      }
    } catch (InterruptedException e) {
      closed.countDown();
    }
  }

  private void seekToEnd() {
    reader.assign(PARTITIONS);
    Map<Partition, Long> ends = reader.endOffsets(PARTITIONS);
    StreamCursor at = StreamCursor.zero();
    ends.forEach((partition, end) -> {
      reader.seek(partition, end);
      at.set(StreamSources.sourceOf(partition), end);
    });
    broadcaster.startAt(at);
    started.countDown();
  }

  private void publish(LogRecord record) {
    int source = StreamSources.sourceOf(record.partition());
    decoder
        .decode(source, record)
        .ifPresentOrElse(broadcaster::publish, () -> broadcaster.skip(source, record.offset() + 1));
  }
}
