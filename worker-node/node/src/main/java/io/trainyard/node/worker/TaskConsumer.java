package io.trainyard.node.worker;

import io.trainyard.contract.codec.RecordCodec;
import io.trainyard.contract.telemetry.Task;
import io.trainyard.contract.topic.Topics;
import io.trainyard.node.messaging.KafkaClients;
import io.trainyard.node.messaging.KafkaRecordCodec;
import io.trainyard.node.messaging.NamedThreads;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.FencedInstanceIdException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.WakeupException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Consumes tasks from this worker's partitions on its own thread, which never waits for a decision:
 * the partition of an undecided task is paused, and its offset is committed after the decision.
 */
final class TaskConsumer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TaskConsumer.class);

  /**
   * A poll returns as soon as a task arrives; more polls would only take time from the training.
   */
  private static final Duration POLL = Duration.ofMillis(500);

  /** A poll does not return for a decision or for the first partitions. */
  private static final Duration SHORT_POLL = Duration.ofMillis(50);

  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

  /** Long enough for a crashed process to restart before Kafka reassigns its partitions. */
  private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(45);

  private final KafkaConsumer<String, byte[]> consumer;
  private final Function<Task, CompletableFuture<Void>> claimer;
  private final Runnable onFenced;
  private final Consumer<List<Integer>> onAssignment;
  private final Thread thread;
  private final Queue<ConsumerRecord<String, byte[]>> decided = new ConcurrentLinkedQueue<>();
  private List<Integer> partitions = List.of();
  private volatile boolean closed;

  /**
   * @param claims decides about a task
   * @param onAssignment receives the partitions after each change
   * @param onFenced called when another process has joined the group under this worker's id
   */
  TaskConsumer(
      KafkaClients clients,
      String workerId,
      Function<Task, CompletableFuture<Void>> claims,
      Consumer<List<Integer>> onAssignment,
      Runnable onFenced) {
    this.consumer = clients.consumer("tasks", settings(workerId));
    this.claimer = claims;
    this.onAssignment = onAssignment;
    this.onFenced = onFenced;
    this.thread = NamedThreads.daemon("tasks", this::run);
  }

  private static Map<String, Object> settings(String workerId) {
    Map<String, Object> settings = new HashMap<>();
    settings.put("group.id", Topics.WORKER_GROUP);
    settings.put("group.instance.id", workerId);
    settings.put("partition.assignment.strategy", CooperativeStickyAssignor.class.getName());
    settings.put("session.timeout.ms", Math.toIntExact(SESSION_TIMEOUT.toMillis()));
    settings.put("heartbeat.interval.ms", 2_000);
    settings.put("max.poll.interval.ms", 10_000);
    settings.put("max.poll.records", 1);
    return settings;
  }

  void start() {
    thread.start();
  }

  private void run() {
    consumer.subscribe(List.of(Topics.TASKS.topicName()));
    while (!closed) {
      try {
        consumer.poll(pollTimeout()).forEach(this::handle);
        commitDecided();
        reportPartitions();
      } catch (WakeupException | InterruptException e) {
        LOG.debug("reading tasks was interrupted to close");
      } catch (FencedInstanceIdException e) {
        LOG.error("another process uses this worker's id");
        closed = true;
        onFenced.run();
      } catch (KafkaException e) {
        LOG.warn("tasks cannot be read at the moment; trying again", e);
      }
    }
    consumer.close(CloseOptions.timeout(CLOSE_TIMEOUT));
  }

  private Duration pollTimeout() {
    return partitions.isEmpty() || !consumer.paused().isEmpty() ? SHORT_POLL : POLL;
  }

  private void handle(ConsumerRecord<String, byte[]> record) {
    var decoded = KafkaRecordCodec.decode(record, Task.class);
    if (decoded instanceof RecordCodec.Decoded.Ours<Task> ours) {
      consumer.pause(List.of(partitionOf(record)));
      var unused =
          claimer
              .apply(ours.value())
              .whenComplete(
                  (nothing, failure) -> {
                    if (failure != null) {
                      LOG.error("could not decide about a task", failure);
                    }
                    decided.add(record);
                  });
    } else {
      LOG.atWarn()
          .addKeyValue("partition", record.partition())
          .addKeyValue("offset", record.offset())
          .log("skipped a task record that cannot be read");
      decided.add(record);
    }
  }

  /** A failed commit is harmless: the task is delivered again and skipped. */
  private void commitDecided() {
    for (var record = decided.poll(); record != null; record = decided.poll()) {
      TopicPartition partition = partitionOf(record);
      if (consumer.assignment().contains(partition)) {
        consumer.resume(List.of(partition));
        consumer.commitAsync(
            Map.of(partition, new OffsetAndMetadata(record.offset() + 1)),
            (offsets, failure) -> {
              if (failure != null) {
                LOG.warn("a task's offset was not committed: {}", failure.getMessage());
              }
            });
      }
    }
  }

  private void reportPartitions() {
    Set<Integer> now = new HashSet<>();
    consumer.assignment().forEach(partition -> now.add(partition.partition()));
    if (now.size() != partitions.size() || !now.containsAll(partitions)) {
      partitions = now.stream().sorted().toList();
      LOG.info("reads {} of {} task partitions", now.size(), Topics.TASKS.partitions());
      onAssignment.accept(partitions);
    }
  }

  private static TopicPartition partitionOf(ConsumerRecord<String, byte[]> record) {
    return new TopicPartition(record.topic(), record.partition());
  }

  @Override
  public void close() {
    closed = true;
    consumer.wakeup();
  }
}
