package io.trainyard.store.kafka;

import io.trainyard.contract.topic.Topics;
import io.trainyard.store.log.Reading;
import io.trainyard.store.log.RecordLog;
import java.util.Map;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;

/** The settings of Kafka's consumers for each use. */
final class ConsumerSettings {
  /**
   * The fetch wait of a consumer that reads end offsets. A broker answers such a request only after
   * the previous fetch, which it holds this long without new records. Kafka's default is 500 ms.
   */
  private static final int SHORT_FETCH_WAIT_MS = 100;

  /**
   * The fetch wait of a consumer that only follows fixed partitions. A new record ends it at once,
   * and empty fetches are most of an idle broker's work. Half of the request timeout is left for a
   * slow answer.
   */
  private static final int LONG_FETCH_WAIT_MS = KafkaClients.REQUEST_TIMEOUT_MS / 2;

  /** Long enough for a crashed process to restart before Kafka reassigns its partitions. */
  private static final int SESSION_TIMEOUT_MS = 45_000;

  private ConsumerSettings() {}

  static Map<String, Object> of(Reading reading) {
    return Map.of(
        "max.poll.records",
        reading.recordsPerPoll(),
        "auto.offset.reset",
        reading.isStrict() ? "none" : "earliest",
        "fetch.max.wait.ms",
        switch (reading) {
          case REPLAY_AND_FOLLOW, FOLLOW, TAIL -> LONG_FETCH_WAIT_MS;
          case REPLAY, CATCH_UP -> SHORT_FETCH_WAIT_MS;
        },
        "max.partition.fetch.bytes",
        switch (reading) {
          case REPLAY_AND_FOLLOW, REPLAY -> RecordLog.MAX_RECORD_BYTES;
          case FOLLOW, TAIL -> 1 << 20;
          case CATCH_UP -> 512 << 10;
        });
  }

  static Map<String, Object> ofTasks(String workerId) {
    return Map.of(
        "group.id",
        Topics.WORKER_GROUP,
        "group.instance.id",
        workerId,
        "partition.assignment.strategy",
        CooperativeStickyAssignor.class.getName(),
        "session.timeout.ms",
        SESSION_TIMEOUT_MS,
        "fetch.max.wait.ms",
        LONG_FETCH_WAIT_MS,
        "heartbeat.interval.ms",
        2_000,
        "max.poll.interval.ms",
        10_000,
        "max.poll.records",
        1);
  }
}
