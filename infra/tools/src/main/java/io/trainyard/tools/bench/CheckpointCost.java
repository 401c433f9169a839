package io.trainyard.tools.bench;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The cost of checkpoints according to the metrics of the nodes: copying on the training thread;
 * encoding, storing, reading back and verifying in the background.
 *
 * @param count number of stored checkpoints
 * @param seconds total time, mostly in the background
 * @param bytes stored
 * @param share part of the training time; null if that is unknown
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record CheckpointCost(long count, double seconds, long bytes, @Nullable Double share) {
  private static final String SAVED = "trainyard_checkpoint_saved_seconds";
  private static final String BYTES = "trainyard_checkpoint_bytes_sum";

  /** The cost since the nodes started, from the metrics of each node in Prometheus' format. */
  static CheckpointCost of(List<String> nodes) {
    PrometheusMetrics all = PrometheusMetrics.of(nodes);
    return new CheckpointCost(
        Math.round(all.sum(SAVED + "_count")),
        all.sum(SAVED + "_sum"),
        Math.round(all.sum(BYTES)),
        null);
  }

  /** The cost since an earlier reading, during a training of this duration. */
  CheckpointCost since(CheckpointCost before, double trainSeconds) {
    double added = seconds - before.seconds;
    return new CheckpointCost(
        count - before.count,
        added,
        bytes - before.bytes,
        trainSeconds > 0 ? added / trainSeconds : null);
  }
}
