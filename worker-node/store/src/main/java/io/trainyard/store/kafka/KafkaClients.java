package io.trainyard.store.kafka;

import io.trainyard.contract.topic.Topics;
import io.trainyard.store.log.Reading;
import io.trainyard.store.log.RecordLog;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Creates Kafka clients with the timeouts and limits that all of them need. Thread-safe. */
public final class KafkaClients {
  static final int REQUEST_TIMEOUT_MS = 4_000;

  /** With one request in flight, each must carry all records that arrived in the meantime. */
  private static final int BATCH_BYTES = 128 << 10;

  /**
   * How long a broker may take to accept a connection. A dead machine or container does not refuse
   * connections, and while a client waits for it, it does not ask other brokers for the new leader.
   */
  private static final int CONNECT_TIMEOUT_MS = 2_000;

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
  private static final int LONG_FETCH_WAIT_MS = REQUEST_TIMEOUT_MS / 2;

  /** Long enough for a crashed process to restart before Kafka reassigns its partitions. */
  private static final int SESSION_TIMEOUT_MS = 45_000;

  private final String bootstrap;
  private final String nodeId;
  private final Map<String, String> login;

  /**
   * @param bootstrap {@code host:port}, comma-separated
   * @param nodeId prefix of each client's id
   * @param login more settings of the clients, for a login or TLS
   */
  public KafkaClients(String bootstrap, String nodeId, Map<String, String> login) {
    this.bootstrap = bootstrap;
    this.nodeId = nodeId;
    this.login = Map.copyOf(login);
  }

  String bootstrap() {
    return bootstrap;
  }

  /** Returns the number of brokers that the cluster has at least. */
  int brokers() {
    return bootstrap.split(",", -1).length;
  }

  /**
   * An idempotent producer with acks=all that decides about each record within the timeout.
   *
   * @param linger how long a record may wait for others in its batch
   */
  KafkaProducer<String, byte[]> producer(
      String purpose, Duration deliveryTimeout, Duration linger) {
    Map<String, Object> settings = common(purpose);
    settings.put("acks", "all");
    settings.put("max.request.size", RecordLog.MAX_RECORD_BYTES);
    settings.put("enable.idempotence", true);
    // With more, Kafka can reject the first records of a partition with a new leader until they
    // time out (KAFKA-15591, still in brokers of version 4.3).
    settings.put("max.in.flight.requests.per.connection", 1);
    settings.put("batch.size", BATCH_BYTES);
    settings.put("delivery.timeout.ms", Math.toIntExact(deliveryTimeout.toMillis()));
    settings.put("max.block.ms", REQUEST_TIMEOUT_MS);
    settings.put("linger.ms", Math.toIntExact(linger.toMillis()));
    return new KafkaProducer<>(settings, new StringSerializer(), new ByteArraySerializer());
  }

  /** A consumer with additional settings. For one thread only. */
  public KafkaConsumer<String, byte[]> consumer(String purpose, Map<String, Object> own) {
    Map<String, Object> settings = common(purpose);
    settings.put("enable.auto.commit", false);
    settings.put("auto.offset.reset", "earliest");
    settings.put("allow.auto.create.topics", false);
    settings.put("default.api.timeout.ms", REQUEST_TIMEOUT_MS);
    settings.putAll(own);
    return new KafkaConsumer<>(settings, new StringDeserializer(), new ByteArrayDeserializer());
  }

  static Map<String, Object> readerSettings(Reading reading) {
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

  static Map<String, Object> taskReaderSettings(String workerId) {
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

  public Admin admin(String purpose) {
    Map<String, Object> settings = common(purpose);
    settings.put("default.api.timeout.ms", REQUEST_TIMEOUT_MS);
    return Admin.create(settings);
  }

  private Map<String, Object> common(String purpose) {
    Map<String, Object> settings = new HashMap<>(login);
    settings.put("bootstrap.servers", bootstrap);
    settings.put("client.id", nodeId + "-" + purpose);
    settings.put("request.timeout.ms", REQUEST_TIMEOUT_MS);
    settings.put("socket.connection.setup.timeout.ms", CONNECT_TIMEOUT_MS);
    settings.put("socket.connection.setup.timeout.max.ms", CONNECT_TIMEOUT_MS);
    settings.put("reconnect.backoff.max.ms", 500);
    settings.put("auto.include.jmx.reporter", false);
    return settings;
  }
}
