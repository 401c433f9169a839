package io.trainyard.store.kafka;

import io.trainyard.contract.topic.Topics;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.RetriableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the retention of topics take effect. Kafka deletes only whole segments, and by default
 * starts a new one after a week. Several masters may do this at the same time. One thread calls
 * {@link #tick}, which blocks.
 */
public final class TopicRetention {
  private static final Logger LOG = LoggerFactory.getLogger(TopicRetention.class);
  private static final String RETENTION = "retention.ms";
  private static final String SEGMENT = "segment.ms";

  /** More segments would delete records sooner, but each of them is an open file. */
  private static final int SEGMENTS_PER_RETENTION = 4;

  private final KafkaClients clients;
  private final Optional<Duration> limit;
  private boolean done;

  /**
   * @param limit the longest retention of all topics but the journal; if it is empty, each topic
   *     keeps its retention, which an operator may have changed
   */
  public TopicRetention(KafkaClients clients, Optional<Duration> limit) {
    this.clients = clients;
    this.limit = limit;
  }

  static Map<String, String> settingsOf(Topics topic) {
    long retention = topic.retention().toMillis();
    return retention < 0
        ? Map.of(RETENTION, Long.toString(retention))
        : Map.of(RETENTION, Long.toString(retention), SEGMENT, Long.toString(segment(retention)));
  }

  private static long segment(long retention) {
    return retention / SEGMENTS_PER_RETENTION;
  }

  /** Adjusts the existing topics, unless an earlier call has done so or Kafka has refused it. */
  public void tick() {
    if (done) {
      return;
    }
    try (Admin admin = clients.admin("retention")) {
      adjust(admin);
      done = true;
    } catch (ExecutionException e) {
      done = !(e.getCause() instanceof RetriableException);
      LOG.warn("The retention of Kafka's topics could not be set: {}", e.getMessage());
    } catch (TimeoutException e) {
      LOG.info("The retention of Kafka's topics is set later, because Kafka does not answer");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void adjust(Admin admin)
      throws ExecutionException, InterruptedException, TimeoutException {
    Map<ConfigResource, Topics> topics = new HashMap<>();
    Stream.of(Topics.values())
        .filter(topic -> !topic.retention().isNegative())
        .forEach(t -> topics.put(new ConfigResource(ConfigResource.Type.TOPIC, t.topicName()), t));
    var found = admin.describeConfigs(topics.keySet()).values();
    Map<ConfigResource, Collection<AlterConfigOp>> changes = new HashMap<>();
    for (Map.Entry<ConfigResource, Topics> topic : topics.entrySet()) {
      changes.put(
          topic.getKey(), changes(topic.getValue(), TopicSetup.get(found.get(topic.getKey()))));
    }
    changes.values().removeIf(Collection::isEmpty);
    if (!changes.isEmpty()) {
      TopicSetup.get(admin.incrementalAlterConfigs(changes).all());
      LOG.atInfo()
          .addKeyValue("topics", changes.keySet().stream().map(ConfigResource::name).toList())
          .log("The retention of topics was set");
    }
  }

  private List<AlterConfigOp> changes(Topics topic, Config config) {
    long retention = Long.parseLong(config.get(RETENTION).value());
    long wanted =
        limit.map(max -> Math.min(max.toMillis(), topic.retention().toMillis())).orElse(retention);
    if (wanted != retention) {
      return List.of(set(RETENTION, wanted), set(SEGMENT, segment(wanted)));
    }
    boolean tooLong =
        segment(retention) > 0 && Long.parseLong(config.get(SEGMENT).value()) > segment(retention);
    return tooLong ? List.of(set(SEGMENT, segment(retention))) : List.of();
  }

  static AlterConfigOp set(String name, String value) {
    return new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
  }

  private static AlterConfigOp set(String name, long value) {
    return set(name, Long.toString(value));
  }
}
