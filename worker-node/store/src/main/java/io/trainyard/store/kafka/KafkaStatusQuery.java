package io.trainyard.store.kafka;

import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.cluster.KafkaStatus;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.topic.Topics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.DescribeClusterResult;
import org.apache.kafka.clients.admin.DescribeFeaturesOptions;
import org.apache.kafka.clients.admin.DescribeMetadataQuorumOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads Kafka's status once, with one deadline for all requests. For one thread.
 *
 * @param knownBrokers how many the cluster has at least; Kafka does not list stopped ones
 * @param deadline by {@link System#nanoTime}
 */
record KafkaStatusQuery(Admin admin, int knownBrokers, long deadline) {
  private static final Logger LOG = LoggerFactory.getLogger(KafkaStatusQuery.class);
  private static final Duration TIMEOUT = Duration.ofMillis(4_500);

  /** A problem with which runs continue, in words and as a code. */
  private record Fault(String words, CodedReason coded) {
    static Fault of(String words, ReasonCode code, Object... values) {
      return new Fault(words, CodedReason.of(code, values));
    }
  }

  /** Reports an outage as DOWN. Blocks up to 4.5 s. */
  static KafkaStatus ask(Admin admin, KafkaClients clients) {
    try {
      return new KafkaStatusQuery(admin, clients.brokers(), System.nanoTime() + TIMEOUT.toNanos())
          .run();
    } catch (ExecutionException | TimeoutException e) {
      LOG.debug("Kafka does not answer", e);
      String why =
          Objects.requireNonNullElse(
              Objects.requireNonNullElse(e.getCause(), e).getMessage(), "no answer in time");
      return down("Kafka gives no answer at " + clients.bootstrap() + " (" + why + ")");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return down("The request was interrupted");
    }
  }

  private static KafkaStatus down(String why) {
    return new KafkaStatus(Health.State.DOWN, List.of(), null, List.of(), 0, null, why, null);
  }

  KafkaStatus run() throws ExecutionException, InterruptedException, TimeoutException {
    DescribeClusterResult cluster = admin.describeCluster();
    Map<String, KafkaFuture<TopicDescription>> described =
        admin.describeTopics(Topics.names()).topicNameValues();
    List<KafkaStatus.Broker> brokers = brokers(await(cluster.nodes()));
    // These come before the request to the quorum, which blocks the connection to a broker.
    List<KafkaFuture<?>> greetings = brokers.stream().<KafkaFuture<?>>map(this::greet).toList();
    OptionalInt controller = controller(millisLeft() / 2);
    if (controller.isEmpty()) {
      // The first question may have gone to a broker that has just stopped.
      controller = controller(millisLeft());
    }
    if (controller.isEmpty()) {
      long answered = greetings.stream().filter(KafkaStatusQuery::hasSucceeded).count();
      return withoutController(brokers, (int) answered, knownBrokers);
    }
    List<Fault> faults = new ArrayList<>();
    List<KafkaStatus.Topic> topics = topics(described, faults);
    int lacking = topics.stream().mapToInt(KafkaStatus.Topic::underReplicated).sum();
    if (lacking > 0) {
      faults.add(
          Fault.of(
              lacking + " partitions have too few replicas",
              ReasonCode.KAFKA_REPLICAS_MISSING,
              lacking));
    }
    KafkaStatus.GroupLag lag = lag(faults);
    int leader = controller.getAsInt();
    return faults.isEmpty()
        ? new KafkaStatus(Health.State.UP, brokers, leader, topics, lacking, lag, null, null)
        : new KafkaStatus(
            Health.State.DEGRADED,
            brokers,
            leader,
            topics,
            lacking,
            lag,
            faults.stream().map(Fault::words).collect(Collectors.joining("; ")),
            faults.stream().map(Fault::coded).toList());
  }

  /** A controller that is late or being elected does not show that brokers are missing. */
  static KafkaStatus withoutController(List<KafkaStatus.Broker> listed, int answered, int known) {
    int all = Math.max(known, listed.size());
    boolean majority = 2 * answered > all;
    String count = answered + " of " + all + " brokers answered in time";
    String why =
        majority
            ? count + ", but their controller did not: writes may be late"
            : "only "
                + count
                + ": without a majority nothing can be written, and the list of"
                + " brokers may be outdated";
    Health.State state = majority ? Health.State.DEGRADED : Health.State.DOWN;
    return new KafkaStatus(state, listed, null, List.of(), 0, null, why, null);
  }

  /** A request that the broker answers by itself. */
  private KafkaFuture<?> greet(KafkaStatus.Broker broker) {
    return admin
        .describeFeatures(new DescribeFeaturesOptions().nodeId(broker.id()).timeoutMs(millisLeft()))
        .featureMetadata();
  }

  private static boolean hasSucceeded(KafkaFuture<?> answer) {
    return answer.isDone() && !answer.isCompletedExceptionally();
  }

  private int millisLeft() {
    return (int) Math.max(1, TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime()));
  }

  /**
   * Returns the controller. The metadata quorum knows it; {@code describeCluster} returns any
   * broker, and a broker that is cut off returns outdated data.
   */
  private OptionalInt controller(int millis) throws InterruptedException {
    KafkaFuture<QuorumInfo> quorum =
        admin
            .describeMetadataQuorum(new DescribeMetadataQuorumOptions().timeoutMs(millis))
            .quorumInfo();
    try {
      int leader = quorum.get(millis, TimeUnit.MILLISECONDS).leaderId();
      return leader < 0 ? OptionalInt.empty() : OptionalInt.of(leader);
    } catch (ExecutionException | TimeoutException e) {
      LOG.debug("No quorum answers", e);
      return OptionalInt.empty();
    }
  }

  private static List<KafkaStatus.Broker> brokers(Iterable<Node> nodes) {
    List<KafkaStatus.Broker> brokers = new ArrayList<>();
    nodes.forEach(n -> brokers.add(new KafkaStatus.Broker(n.id(), n.host() + ":" + n.port())));
    brokers.sort(Comparator.comparingInt(KafkaStatus.Broker::id));
    return brokers;
  }

  private List<KafkaStatus.Topic> topics(
      Map<String, KafkaFuture<TopicDescription>> described, List<Fault> faults)
      throws InterruptedException {
    List<KafkaStatus.Topic> topics = new ArrayList<>();
    for (String name : Topics.names()) {
      KafkaFuture<TopicDescription> answer = described.get(name);
      try {
        if (answer != null) {
          topics.add(topic(await(answer)));
        }
      } catch (ExecutionException | TimeoutException e) {
        LOG.atDebug().addKeyValue("topic", name).setCause(e).log("Topic not described");
        faults.add(
            Fault.of(
                "the topic " + name + " is missing or does not answer",
                ReasonCode.KAFKA_TOPIC_SILENT,
                name));
      }
    }
    return topics;
  }

  private static KafkaStatus.Topic topic(TopicDescription description) {
    List<TopicPartitionInfo> partitions = description.partitions();
    int copies = partitions.stream().mapToInt(p -> p.replicas().size()).max().orElse(0);
    long lacking = partitions.stream().filter(p -> p.isr().size() < p.replicas().size()).count();
    return new KafkaStatus.Topic(description.name(), partitions.size(), copies, (int) lacking);
  }

  private KafkaStatus.@Nullable GroupLag lag(List<Fault> faults) throws InterruptedException {
    String group = Topics.WORKER_GROUP;
    try {
      KafkaFuture<ConsumerGroupDescription> members =
          admin.describeConsumerGroups(List.of(group)).all().thenApply(all -> all.get(group));
      Map<TopicPartition, OffsetAndMetadata> committed =
          await(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata());
      Map<TopicPartition, OffsetSpec> latest = new HashMap<>();
      committed.keySet().forEach(partition -> latest.put(partition, OffsetSpec.latest()));
      Map<TopicPartition, ListOffsetsResultInfo> ends = await(admin.listOffsets(latest).all());
      long records =
          committed.entrySet().stream()
              .filter(e -> e.getValue() != null)
              .mapToLong(e -> lagOf(ends.get(e.getKey()), e.getValue()))
              .sum();
      return new KafkaStatus.GroupLag(group, await(members).members().size(), records);
    } catch (ExecutionException | TimeoutException e) {
      if (e.getCause() instanceof GroupIdNotFoundException) {
        return new KafkaStatus.GroupLag(group, 0, 0);
      }
      LOG.atDebug().addKeyValue("group", group).setCause(e).log("Lag not known");
      faults.add(Fault.of("the lag of " + group + " is not known", ReasonCode.KAFKA_LAG_UNKNOWN));
      return null;
    }
  }

  private static long lagOf(@Nullable ListOffsetsResultInfo end, OffsetAndMetadata committed) {
    return end == null ? 0 : end.offset() - committed.offset();
  }

  private <T> T await(KafkaFuture<T> answer)
      throws ExecutionException, InterruptedException, TimeoutException {
    long left = Math.max(1, deadline - System.nanoTime());
    return answer.get(left, TimeUnit.NANOSECONDS);
  }
}
