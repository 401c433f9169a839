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
  private static final int FIRST_METRICS = 1;
  private static final int FIRST_LOGS = FIRST_METRICS + Topics.METRICS.partitions();
  static final int COUNT = FIRST_LOGS + Topics.LOGS.partitions();

  private static final List<Partition> PARTITIONS =
      Partition.allOf(Topics.JOURNAL, Topics.METRICS, Topics.LOGS);

  private StreamSources() {}

  static int metrics(int partition) {
    return FIRST_METRICS + partition;
  }

  static int logs(int partition) {
    return FIRST_LOGS + partition;
  }

  static boolean isMetrics(int source) {
    return source >= FIRST_METRICS && source < FIRST_LOGS;
  }

  static Partition partition(int source) {
    return PARTITIONS.get(source);
  }

  static int sourceOf(Partition partition) {
    return PARTITIONS.indexOf(partition);
  }
}
