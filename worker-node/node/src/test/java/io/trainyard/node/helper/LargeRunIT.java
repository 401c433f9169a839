package io.trainyard.node.helper;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.node.worker.WorkerJvm;
import io.trainyard.store.testing.RealServices;
import io.trainyard.store.testing.RealServicesExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The largest kind of run, in two processes with the memory of a worker, and a real Redis. */
@Tag("long")
@Tag("release")
@ExtendWith(RealServicesExtension.class)
class LargeRunIT {
  @Test
  void aHelperTrainsTheLargestNetworkOnAStreamedDatasetWithTheSameResult(
      RealServices services, @TempDir Path folder) throws Exception {
    String redis = services.redisSettings(Duration.ofSeconds(5)).uri().toString();
    List<String> alone = train("alone", redis, folder);

    Process helper = start("helper", redis, folder);
    try {
      List<String> helped = train("helped", redis, folder);

      assertThat(helped).contains("learned by worker-2");
      assertThat(helped)
          .filteredOn(line -> line.startsWith("parameters "))
          .singleElement()
          .isIn(alone);
    } finally {
      helper.destroyForcibly().waitFor();
    }
  }

  private static List<String> train(String role, String redis, Path folder)
      throws IOException, InterruptedException {
    Process owner = start(role, redis, folder);
    try {
      assertThat(owner.waitFor(5, TimeUnit.MINUTES)).as("%s ends", role).isTrue();
      return Files.readAllLines(folder.resolve(role));
    } finally {
      owner.destroyForcibly().waitFor();
    }
  }

  private static Process start(String role, String redis, Path folder) throws IOException {
    ProcessBuilder java = WorkerJvm.of(LargeRunMain.class, role);
    java.environment().put("REDIS", redis);
    return java.redirectOutput(folder.resolve(role).toFile()).start();
  }
}
