package io.trainyard.node.helper;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ColocatedWorkersTest {
  @TempDir Path home;

  private ColocatedWorkers join(String file, String cluster, String worker) throws IOException {
    return ColocatedWorkers.join(home.resolve(file), cluster, worker);
  }

  @Test
  void workersWithTheSameFileKnowEachOther() throws IOException {
    ColocatedWorkers first = join("threads", "a", "worker-1");
    ColocatedWorkers second = join("threads", "a", "rack/2");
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

  @Test
  void onlyTheFirstLivingWorkerHelpsOtherComputers() throws IOException {
    try (ColocatedWorkers second = join("threads", "a", "laptop-worker-2")) {
      try (ColocatedWorkers first = join("threads", "a", "laptop-worker-1")) {
        assertThat(first.anotherWorksFor("worker-1")).isFalse();
        assertThat(first.anotherWorksFor("laptop-worker-2")).isTrue();
        assertThat(second.anotherWorksFor("worker-1")).isTrue();
      }
      assertThat(second.anotherWorksFor("worker-1")).isFalse();
    }
  }
}
