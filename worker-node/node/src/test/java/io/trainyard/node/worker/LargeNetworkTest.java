package io.trainyard.node.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.node.worker.training.LargeNetworkMain;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses the largest network that is allowed in a process with the memory of a worker. */
@Tag("long")
class LargeNetworkTest {
  @Test
  void aWorkerCanTrainSaveAndResumeTheLargestNetwork(@TempDir Path folder) throws Exception {
    assertThat(run(folder).lines())
        .contains(
            "31804772 parameters",
            "saved a checkpoint",
            "saved the model of epoch 2",
            "predicted 2 classes");
  }

  private static String run(Path folder) throws IOException {
    Process process = WorkerJvm.of(LargeNetworkMain.class, folder.toString()).start();
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }
}
