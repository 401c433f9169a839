package io.trainyard.contract.topic;

import java.time.Duration;
import java.util.List;

/** The Kafka topics with their partitions and retention. All code takes topic names from here. */
public enum Topics {
  JOURNAL("trainyard.journal", 1, Duration.ofMillis(-1), true),
  TASKS("trainyard.tasks", 64, Duration.ofDays(7), false),
  METRICS("trainyard.metrics", 6, Duration.ofDays(7), false),
  LOGS("trainyard.logs", 6, Duration.ofDays(7), false),
  HEARTBEATS("trainyard.heartbeats", 1, Duration.ofHours(1), false),
  TEST("trainyard.test", 1, Duration.ofHours(1), false);

  /** The consumer group in which workers share the tasks. */
  public static final String WORKER_GROUP = "trainyard.workers";

  private final String topicName;
  private final int partitions;
  private final Duration retention;
  private final boolean flushed;

  Topics(String topicName, int partitions, Duration retention, boolean flushed) {
    this.topicName = topicName;
    this.partitions = partitions;
    this.retention = retention;
    this.flushed = flushed;
  }

  public String topicName() {
    return topicName;
  }

  public int partitions() {
    return partitions;
  }

  /** How long Kafka keeps records; negative means for ever. */
  public Duration retention() {
    return retention;
  }

  /** Returns whether the broker writes each record to disk before it acknowledges it. */
  public boolean flushed() {
    return flushed;
  }

  public static List<String> names() {
    return List.of(values()).stream().map(Topics::topicName).toList();
  }
}
