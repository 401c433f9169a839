package io.trainyard.node.helper;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NeighboursTest {
  @TempDir Path home;

  private Neighbours join(String file, String cluster, String worker) throws IOException {
    return Neighbours.join(home.resolve(file), cluster, worker);
  }

  @Test
  void workersWithTheSameFileKnowEachOther() throws IOException {
    Neighbours first = join("threads", "a", "worker-1");
    Neighbours second = join("threads", "a", "rack/2");
    join("other", "a", "worker-3");

    assertThat(first.contains("rack/2")).isTrue();
    assertThat(second.contains("worker-1")).isTrue();
    assertThat(first.contains("worker-3")).isFalse();
  }

  @Test
  void aWorkerOfAnEarlierClusterDoesNotCount() throws IOException {
    join("threads", "own", "worker-1");

    assertThat(join("threads", "joined", "laptop-worker-1").contains("worker-1")).isFalse();
  }
}
