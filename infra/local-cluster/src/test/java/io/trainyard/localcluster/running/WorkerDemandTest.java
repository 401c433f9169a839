package io.trainyard.localcluster.running;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.localcluster.running.WorkerDemand.Action;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WorkerDemandTest {
  @TempDir Path folder;
  private Instant now = Instant.EPOCH;

  @Test
  void theWorkerStopsAMinuteAfterTheLastDemand() throws IOException {
    Path file = folder.resolve("demand");
    WorkerDemand demand = new WorkerDemand(file, folder.resolve("expected"), () -> now, false);
    assertThat(demand.next()).isEqualTo(Action.STOP);

    Files.createFile(file);
    assertThat(after(0, demand)).isEqualTo(Action.START);
    assertThat(after(600, demand)).isEqualTo(Action.START);
    Files.delete(file);

    assertThat(after(59, demand)).isEqualTo(Action.KEEP);
    assertThat(after(1, demand)).isEqualTo(Action.STOP);
  }

  @Test
  void expectedWorkKeepsTheWorkerForAMinute() {
    WorkerDemand demand =
        new WorkerDemand(folder.resolve("demand"), folder.resolve("expected"), () -> now, true);

    assertThat(after(59, demand)).isEqualTo(Action.KEEP);
    assertThat(after(1, demand)).isEqualTo(Action.STOP);
  }

  @Test
  void anAnnouncementStartsTheWorkerOnceEvenIfNoWorkFollows() throws IOException {
    Path announcement = Files.createFile(folder.resolve("expected"));
    WorkerDemand demand =
        new WorkerDemand(folder.resolve("demand"), announcement, () -> now, false);

    assertThat(demand.next()).isEqualTo(Action.START);
    assertThat(after(59, demand)).isEqualTo(Action.KEEP);
    assertThat(after(1, demand)).isEqualTo(Action.STOP);
  }

  private Action after(int seconds, WorkerDemand demand) {
    now = now.plusSeconds(seconds);
    return demand.next();
  }
}
