package io.trainyard.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class CheckpointCostTest {
  private static final String IDLE = "trainyard_chunk_read_seconds_count{source=\"redis\"} 7\n";

  private static String node(int count, double seconds, long bytes) {
    return """
    # TYPE trainyard_checkpoint_saved_seconds summary
    trainyard_checkpoint_saved_seconds_count %d
    trainyard_checkpoint_saved_seconds_sum %s
    trainyard_checkpoint_saved_seconds_max 0.5
    trainyard_checkpoint_bytes_sum{node="worker-1"} %d
    """
        .formatted(count, seconds, bytes);
  }

  @Test
  void sumsTheDifferencesOfAllNodes() {
    CheckpointCost before = CheckpointCost.of(List.of(IDLE, node(1, 0.25, 100), node(2, 0.5, 0)));
    CheckpointCost after = CheckpointCost.of(List.of(IDLE, node(4, 1.25, 400), node(2, 0.5, 0)));

    assertThat(after.since(before, 20)).isEqualTo(new CheckpointCost(3, 1.0, 300, 0.05));
  }

  @Test
  void isZeroWithoutCheckpointMetrics() {
    CheckpointCost none = CheckpointCost.of(List.of(IDLE));

    assertThat(none.since(none, 0)).isEqualTo(new CheckpointCost(0, 0, 0, null));
  }
}
