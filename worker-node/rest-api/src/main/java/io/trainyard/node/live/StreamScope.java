package io.trainyard.node.live;

import io.trainyard.contract.topic.Topics;
import io.trainyard.store.log.Partition;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * What a stream shows: one run or the whole cluster.
 *
 * @param runId null for the whole cluster
 * @param sources the sources of its events, the journal first
 */
record StreamScope(@Nullable String runId, List<Integer> sources) {

  static StreamScope of(@Nullable String runId) {
    if (runId == null) {
      return new StreamScope(null, IntStream.range(0, StreamSources.COUNT).boxed().toList());
    }
    return new StreamScope(
        runId,
        List.of(
            StreamSources.JOURNAL,
            StreamSources.sourceOf(Partition.ofKey(Topics.METRICS, runId)),
            StreamSources.sourceOf(Partition.ofKey(Topics.LOGS, runId))));
  }

  List<Integer> telemetrySources() {
    return sources.subList(1, sources.size());
  }

  boolean shows(LiveEvent event) {
    return runId == null || runId.equals(event.runId());
  }
}
