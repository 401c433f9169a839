package io.trainyard.localcluster.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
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
  void asksForTheWidestVectorsOnlyIfTheProcessorHasThem() {
    Set<String> all = Set.of("avx512f", "avx512bw", "avx512dq", "avx512cd", "avx512vl");

    assertThat(new NodeJvmTuning(all).masterFlags(Path.of("natives"))).contains("-XX:UseAVX=3");
    assertThat(new NodeJvmTuning(Set.of("avx2")).masterFlags(Path.of("natives")))
        .noneMatch(flag -> flag.contains("UseAVX"));
  }

  @Test
  void turnsSveOffOnlyWhereProcessorAndJavaHaveIt() {
    String graviton = "Features\t: fp asimd aes sha512 sve asimdfhm";

    assertThat(flagsOn(graviton, "aarch64")).contains("-XX:UseSVE=0");
    assertThat(flagsOn(graviton, "amd64")).doesNotContain("-XX:UseSVE=0");
    assertThat(flagsOn("Features\t: fp asimd aes", "aarch64")).doesNotContain("-XX:UseSVE=0");
    assertThat(flagsOn("flags\t: avx512f avx512bw avx512dq avx512cd avx512vl", "amd64"))
        .contains("-XX:UseAVX=3");
  }

  private static List<String> flagsOn(String features, String architecture) {
    return NodeJvmTuning.of(Stream.of("processor\t: 0", features), architecture)
        .masterFlags(Path.of("natives"));
  }

  @Test
  void givesEachWorkerOneThreadOfMaths() {
    assertThat(new NodeJvmTuning(Set.of()).environment())
        .containsEntry("OMP_NUM_THREADS", "1")
        .containsEntry("OPENBLAS_NUM_THREADS", "1");
  }

  @Test
  void allocatesLargeArraysInTheOldGeneration() {
    assertThat(new NodeJvmTuning(Set.of()).workerFlags(Path.of("natives"), new ThreadLimit(2)))
        .contains("-XX:PretenureSizeThreshold=4500k");
  }

  @Test
  void threadsRaiseOnlyTheLimitOfTheHeap() {
    assertThat(workerFlags("1")).contains("-Xms256m", "-Xmx640m");
    assertThat(workerFlags("16")).contains("-Xms256m", "-Xmx1032m");
    assertThat(workerFlags("1024")).contains("-Xms256m", "-Xmx2560m");
  }

  @Test
  void refusesThreadsThatAreNoNumber() {
    assertThatThrownBy(() -> workerFlags("all"))
        .hasMessage("TRAINYARD_THREADS must be a whole number, not all.");
  }

  private static List<String> workerFlags(String threads) {
    ThreadLimit limit = ThreadLimit.of(Map.of("TRAINYARD_THREADS", threads));
    return new NodeJvmTuning(Set.of()).workerFlags(Path.of("natives"), limit);
  }

  @Test
  void limitsMemoryInsideAndOutsideTheHeap() {
    assertThat(new NodeJvmTuning(Set.of()).workerFlags(Path.of("natives"), new ThreadLimit(2)))
        .anyMatch(flag -> flag.startsWith("-Xmx"))
        .anyMatch(flag -> flag.startsWith("-Dorg.bytedeco.javacpp.maxbytes="))
        .contains("-Dorg.bytedeco.javacpp.maxphysicalbytes=0");
  }
}
