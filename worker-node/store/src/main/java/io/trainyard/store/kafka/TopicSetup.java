package io.trainyard.store.kafka;

import dev.failsafe.Failsafe;
import dev.failsafe.FailsafeException;
import dev.failsafe.RetryPolicy;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.topic.Topics;
import io.trainyard.store.log.RecordLog;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.TopicExistsException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates missing topics as {@link Topics} describes them, and checks existing ones without
 * changing them. Several nodes may do so at the same time.
 *
 * @param expectedBrokers the cluster's size; topics are created once all brokers are up
 * @param expectedCluster Kafka's id of the only cluster that may be used; empty for any
 */
public record TopicSetup(Admin admin, int expectedBrokers, Optional<String> expectedCluster) {
  private static final Logger LOG = LoggerFactory.getLogger(TopicSetup.class);
  private static final int MAX_REPLICAS = 3;
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration RETRY_DELAY = Duration.ofMillis(500);

  /**
   * Blocks until all topics exist.
   *
   * @return Kafka's id of the journal's topic, unique to this cluster
   * @throws TrainyardException KAFKA_UNAVAILABLE after the limit, or INTERNAL at once if this is
   *     another cluster or an existing topic has the wrong number of partitions
   */
  public String ensure(Duration limit) {
    RetryPolicy<String> retries =
        RetryPolicy.<String>builder()
            .handle(ExecutionException.class, TimeoutException.class)
            .withMaxAttempts(-1)
            .withMaxDuration(limit)
            .withDelay(RETRY_DELAY)
            .onFailedAttempt(
                attempt -> LOG.info("Waiting for Kafka: {}", messageOf(attempt.getLastException())))
            .build();
    try {
      return Failsafe.with(retries).get(this::createMissing);
    } catch (FailsafeException e) {
      if (e.getCause() instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      throw new TrainyardException(
          ErrorCode.KAFKA_UNAVAILABLE,
          "Kafka's topics could not be set up: " + messageOf(e.getCause()),
          e);
    } catch (TrainyardException e) {
      throw e;
    } catch (RuntimeException e) {
      throw new TrainyardException(
          ErrorCode.INTERNAL, "Kafka's topics could not be set up: " + messageOf(e), e);
    }
  }

  private static String messageOf(@Nullable Throwable cause) {
    if (cause instanceof TimeoutException) {
      return "no answer within " + CALL_TIMEOUT.toSeconds() + " s";
    }
    return cause == null ? "unknown" : String.valueOf(cause.getMessage());
  }

  private String createMissing() throws ExecutionException, InterruptedException, TimeoutException {
    requireExpectedCluster();
    Collection<String> present = get(admin.listTopics().names());
    List<Topics> missing =
        Stream.of(Topics.values()).filter(t -> !present.contains(t.topicName())).toList();
    if (!missing.isEmpty()) {
      create(missing, requireAllBrokers());
    }
    Map<String, TopicDescription> found = get(admin.describeTopics(Topics.names()).allTopicNames());
    check(found);
    return Objects.requireNonNull(found.get(Topics.JOURNAL.topicName())).topicId().toString();
  }

  private void requireExpectedCluster()
      throws ExecutionException, InterruptedException, TimeoutException {
    if (expectedCluster.isPresent()) {
      String found = get(admin.describeCluster().clusterId());
      if (!found.equals(expectedCluster.get())) {
        throw new TrainyardException(
            ErrorCode.INTERNAL,
            "The Kafka brokers belong to another cluster (id %s) than this node (id %s); check"
                    .formatted(found, expectedCluster.get())
                + " trainyard.kafka.bootstrap and trainyard.kafka.cluster-id.");
      }
    }
  }

  private int requireAllBrokers()
      throws ExecutionException, InterruptedException, TimeoutException {
    int brokers = get(admin.describeCluster().nodes()).size();
    if (brokers < expectedBrokers) {
      throw new TimeoutException(
          brokers
              + " of "
              + expectedBrokers
              + " brokers are up; the topics are created once all are");
    }
    return brokers;
  }

  private void create(List<Topics> missing, int brokers)
      throws ExecutionException, InterruptedException, TimeoutException {
    CreateTopicsResult result =
        admin.createTopics(missing.stream().map(t -> newTopic(t, brokers)).toList());
    for (Topics topic : missing) {
      try {
        get(result.values().get(topic.topicName()));
        LOG.atInfo().addKeyValue("topic", topic.topicName()).log("Topic created");
      } catch (ExecutionException e) {
        if (!(e.getCause() instanceof TopicExistsException)) {
          throw e;
        }
        LOG.atDebug()
            .addKeyValue("topic", topic.topicName())
            .log("Another node has created the topic");
      }
    }
  }

  private static NewTopic newTopic(Topics topic, int brokers) {
    int copies = Math.min(MAX_REPLICAS, brokers);
    Map<String, String> settings = new HashMap<>(settingsOf(topic));
    settings.put("min.insync.replicas", copies == MAX_REPLICAS ? "2" : "1");
    return new NewTopic(topic.topicName(), topic.partitions(), (short) copies).configs(settings);
  }

  /** The settings of a new topic that do not depend on the number of brokers. */
  static Map<String, String> settingsOf(Topics topic) {
    Map<String, String> settings = new HashMap<>();
    settings.put("message.timestamp.type", "LogAppendTime");
    settings.put("unclean.leader.election.enable", "false");
    settings.putAll(TopicRetention.settingsOf(topic));
    settings.put("retention.bytes", "-1");
    settings.put("cleanup.policy", "delete");
    settings.put("max.message.bytes", Integer.toString(RecordLog.MAX_RECORD_BYTES));
    if (topic.flushed()) {
      settings.put("flush.messages", "1");
    }
    return settings;
  }

  private static void check(Map<String, TopicDescription> found) {
    for (Topics topic : Topics.values()) {
      TopicDescription description = found.get(topic.topicName());
      int partitions = description == null ? 0 : description.partitions().size();
      boolean fits =
          topic == Topics.TASKS
              ? partitions >= topic.partitions()
              : partitions == topic.partitions();
      if (!fits) {
        throw new TrainyardException(
            ErrorCode.INTERNAL,
            "Kafka's topic %s has %d partitions, but Trainyard needs %d; is it in use elsewhere?"
                .formatted(topic.topicName(), partitions, topic.partitions()));
      }
    }
  }

  static <T> T get(@Nullable KafkaFuture<T> future)
      throws ExecutionException, InterruptedException, TimeoutException {
    return Objects.requireNonNull(future).get(CALL_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
  }
}
