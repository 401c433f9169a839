package io.trainyard.node.live;

import io.trainyard.node.messaging.KafkaClients;
import io.trainyard.node.messaging.NamedThreads;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.InvalidOffsetException;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.WakeupException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads all new metrics and log lines, once for the whole node, on its own thread. */
final class TelemetryTailReader implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TelemetryTailReader.class);
  private static final Duration POLL = Duration.ofMillis(500);
  private static final Duration RETRY_DELAY = Duration.ofMillis(500);
  private static final List<TopicPartition> PARTITIONS =
      IntStream.range(StreamSources.JOURNAL + 1, StreamSources.COUNT)
          .mapToObj(StreamSources::partition)
          .toList();

  private final LiveEventBroadcaster broadcaster;
  private final LiveEventDecoder decoder;
  private final KafkaConsumer<String, byte[]> consumer;
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Thread thread;

  TelemetryTailReader(
      KafkaClients clients, LiveEventBroadcaster broadcaster, LiveEventDecoder decoder) {
    this.broadcaster = broadcaster;
    this.decoder = decoder;
    Map<String, Object> settings = new HashMap<>(KafkaClients.LONG_FETCH_WAIT);
    settings.put("auto.offset.reset", "none");
    this.consumer = clients.consumer("live-tail", settings);
    this.thread = NamedThreads.daemon("live-tail", this::run);
  }

  void start() {
    thread.start();
  }

  @Override
  public void close() {
    closed.countDown();
    if (thread.isAlive()) {
      consumer.wakeup();
    } else {
      consumer.close(CloseOptions.timeout(Duration.ZERO));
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
        consumer.poll(POLL).forEach(this::publish);
      } catch (WakeupException | InterruptException e) {
        LOG.debug("The live tail ends");
        break;
      } catch (InvalidOffsetException e) {
        LOG.warn("The position of the tail reader no longer exists; starting at the end", e);
        positioned = false;
      } catch (KafkaException e) {
        LOG.atWarn()
            .addKeyValue("why", e.getMessage())
            .log("New metrics and logs cannot be read at the moment; trying again");
        pause();
      }
    }
    consumer.close(CloseOptions.timeout(Duration.ofSeconds(1)));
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
    consumer.assign(PARTITIONS);
    Map<TopicPartition, Long> ends = consumer.endOffsets(PARTITIONS);
    StreamCursor at = StreamCursor.zero();
    ends.forEach(
        (partition, end) -> {
          consumer.seek(partition, end);
          at.set(StreamSources.sourceOf(partition), end);
        });
    broadcaster.startAt(at);
  }

  private void publish(ConsumerRecord<String, byte[]> record) {
    int source = StreamSources.sourceOf(new TopicPartition(record.topic(), record.partition()));
    decoder
        .decode(source, record)
        .ifPresentOrElse(broadcaster::publish, () -> broadcaster.skip(source, record.offset() + 1));
  }
}
