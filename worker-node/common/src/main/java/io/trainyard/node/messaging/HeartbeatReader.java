package io.trainyard.node.messaging;

import io.trainyard.contract.codec.RecordCodec;
import io.trainyard.contract.telemetry.Heartbeat;
import io.trainyard.store.log.LogException;
import io.trainyard.store.log.LogReader;
import io.trainyard.store.log.LogRecord;
import io.trainyard.store.log.Partition;
import io.trainyard.store.log.Reading;
import io.trainyard.store.log.RecordLog;
import io.trainyard.system.thread.DaemonThreads;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads all new heartbeats on its own thread. */
public final class HeartbeatReader implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(HeartbeatReader.class);
  private static final Duration POLL = Duration.ofMillis(500);

  private final LogReader reader;
  private final BiConsumer<Heartbeat, Instant> listener;
  private final Thread thread;
  private volatile boolean closed;

  /**
   * @param listener called on the reader's thread with each heartbeat and the log's timestamp
   */
  public HeartbeatReader(RecordLog log, BiConsumer<Heartbeat, Instant> listener) {
    this.reader = log.reader("heartbeats", Reading.FOLLOW);
    this.listener = listener;
    this.thread = DaemonThreads.unstarted("heartbeat-read", this::run);
  }

  public void start() {
    thread.start();
  }

  private void run() {
    reader.assign(List.of(Partition.HEARTBEATS));
    reader.seekToEnd(Partition.HEARTBEATS);
    while (!closed) {
      try {
        reader.poll(POLL).forEach(this::handle);
      } catch (LogException.Interrupted e) {
        LOG.debug("heartbeat reading was interrupted to close");
      } catch (LogException e) {
        LOG.warn("heartbeats cannot be read at the moment; trying again", e);
      }
    }
    reader.close();
  }

  private void handle(LogRecord record) {
    var decoded = record.decode(Heartbeat.class);
    if (decoded instanceof RecordCodec.Decoded.Ours<Heartbeat> ours) {
      listener.accept(ours.value(), Instant.ofEpochMilli(record.timestamp()));
    } else {
      LOG.atDebug().addKeyValue("offset", record.offset()).log("skipped a foreign heartbeat");
    }
  }

  @Override
  public void close() {
    closed = true;
    reader.wakeup();
  }
}
