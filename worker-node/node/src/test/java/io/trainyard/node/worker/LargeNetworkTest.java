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

  /** The flags are those of NodeJvmTuning. */
  private static String run(Path folder) throws IOException {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:+ExitOnOutOfMemoryError",
                "-XX:PretenureSizeThreshold=4500k",
                "-XX:NewSize=43m",
                "-Xmx640m",
                "--add-modules=jdk.incubator.vector",
                "-XX:CompileCommand=quiet",
                "-XX:CompileCommand=dontinline,io.trainyard.simd.*::*",
                "-XX:MaxDirectMemorySize=256m",
                "-Dorg.bytedeco.javacpp.maxbytes=1536m",
                "-Dorg.bytedeco.javacpp.maxphysicalbytes=0",
                "-cp",
                System.getProperty("java.class.path"),
                LargeNetworkMain.class.getName(),
                folder.toString())
            .redirectErrorStream(true)
            .start();
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }
}
