package io.trainyard.engine.train;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.simd.SimdAvailability;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** As a worker does, the process of this test ends at the first lack of heap. */
final class FullHeapTest implements TrainingListener {
  private static final List<byte[]> BALLAST = new ArrayList<>();

  /** This is enough for the training, but less than a measurement reserves. */
  private static final long FREE_BYTES = 14 << 20;

  @Test
  void aTrainingWithoutRoomForStatisticsWarnsOnceAndHasTheSameBits() throws IOException {
    assumeTrue(SimdAvailability.isAvailable(), "DL4J's layers compute outside the heap");
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--add-modules=jdk.incubator.vector",
                "-XX:+UseSerialGC",
                "-XX:+ExitOnOutOfMemoryError",
                "-Xmx96m",
                "-Dorg.bytedeco.javacpp.maxphysicalbytes=0",
                "-cp",
                System.getProperty("java.class.path"),
                FullHeapTest.class.getName())
            .redirectErrorStream(true)
            .start();

    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(output.lines().filter(line -> line.startsWith("> ")))
        .as(output)
        .containsExactly(
            "> NO_LAYER_STATISTICS",
            "> 1 folds: same bits",
            "> NO_LAYER_STATISTICS",
            "> 2 folds: same bits");
  }

  public static void main(String[] args) throws IOException {
    for (int folds = 1; folds <= 2; folds++) {
      TrainingJob job =
          SmallJobs.of(
              40, new Hyperparameters(2, 10, 0.01, 1, Map.of("folds", folds, "units", List.of(8))));
      float[] plain = train(job, new TrainingListener() {});
      fillHeap();
      boolean same = Arrays.equals(plain, train(job, new FullHeapTest()));
      BALLAST.clear();
      System.out.println("> " + folds + " folds: " + (same ? "same" : "other") + " bits");
    }
  }

  private static void fillHeap() {
    System.gc();
    Runtime jvm = Runtime.getRuntime();
    long free = jvm.maxMemory() - jvm.totalMemory() + jvm.freeMemory();
    for (; free > FREE_BYTES; free -= 1 << 18) {
      BALLAST.add(new byte[1 << 18]);
    }
  }

  private static float[] train(TrainingJob job, TrainingListener listener) throws IOException {
    TrainingOutcome outcome =
        new Trainer(System::nanoTime).train(job, listener, () -> false, SteeringSource.none());
    return ((TrainingOutcome.Finished) outcome).networks().get(0).parameters();
  }

  @Override
  public boolean wantsLayerStatistics() {
    return true;
  }

  @Override
  public void warn(Warning warning) {
    System.out.println("> " + warning);
  }
}
