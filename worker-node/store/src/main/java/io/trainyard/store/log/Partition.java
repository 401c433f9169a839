package io.trainyard.store.log;

import io.trainyard.contract.topic.Topics;
import io.trainyard.store.kafka.KeyHash;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One partition of a topic. Its records are numbered by their offsets, from 0 without gaps. */
public record Partition(Topics topic, int number) {
  public static final Partition JOURNAL = new Partition(Topics.JOURNAL, 0);
  public static final Partition HEARTBEATS = new Partition(Topics.HEARTBEATS, 0);

  /**
   * The partition with all records of this key, which is the id of a run or a node. It is the one
   * that Kafka's own clients choose.
   */
  public static Partition ofKey(Topics topic, String key) {
    return new Partition(topic, KeyHash.of(key) % topic.partitions());
  }

  public static List<Partition> allOf(Topics... topics) {
    return Stream.of(topics)
        .flatMap(t -> IntStream.range(0, t.partitions()).mapToObj(i -> new Partition(t, i)))
        .toList();
  }

  @Override
  public String toString() {
    return topic.topicName() + "-" + number;
  }
}
