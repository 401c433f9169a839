package io.trainyard.localcluster.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NodeJvmTuningTest {
  @Test
  void forcesTheCoreTypeOnlyIfTheProcessorHasAllItsFeatures() {
    Set<String> all = Set.of("avx512f", "avx512bw", "avx512dq", "avx512cd", "avx512vl", "sse2");

    assertThat(new NodeJvmTuning(all).environment()).containsEntry("OPENBLAS_CORETYPE", "SkylakeX");
    assertThat(new NodeJvmTuning(Set.of("avx512f", "avx2")).environment())
        .doesNotContainKey("OPENBLAS_CORETYPE");
  }

  @Test
  void givesEachWorkerOneThreadOfMaths() {
    assertThat(new NodeJvmTuning(Set.of()).environment())
        .containsEntry("OMP_NUM_THREADS", "1")
        .containsEntry("OPENBLAS_NUM_THREADS", "1");
  }

  @Test
  void allocatesLargeArraysInTheOldGeneration() {
    assertThat(new NodeJvmTuning(Set.of()).workerFlags(Path.of("natives")))
        .contains("-XX:PretenureSizeThreshold=4500k");
  }

  @Test
  void limitsMemoryInsideAndOutsideTheHeap() {
    assertThat(new NodeJvmTuning(Set.of()).workerFlags(Path.of("natives")))
        .anyMatch(flag -> flag.startsWith("-Xmx"))
        .anyMatch(flag -> flag.startsWith("-Dorg.bytedeco.javacpp.maxbytes="))
        .contains("-Dorg.bytedeco.javacpp.maxphysicalbytes=0");
  }
}
