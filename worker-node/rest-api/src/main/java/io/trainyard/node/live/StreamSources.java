package io.trainyard.node.live;

import io.trainyard.contract.topic.Topics;
import io.trainyard.store.log.Partition;
import java.util.List;

/**
 * Numbers the partitions that stream events come from: 0 is the journal, then come the partitions
 * of metrics, then those of logs. Event ids depend on this order.
 */
final class StreamSources {
  static final int JOURNAL = 0;

  private static final List<Partition> PARTITIONS =
      Partition.allOf(Topics.JOURNAL, Topics.METRICS, Topics.LOGS);

  static final int COUNT = PARTITIONS.size();

  private StreamSources() {}

  static Partition partition(int source) {
    return PARTITIONS.get(source);
  }

  static int sourceOf(Partition partition) {
    return PARTITIONS.indexOf(partition);
  }
}
