package io.trainyard.node.worker.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.cluster.ScriptOffer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GpuLeaseTest {
  private static final List<ScriptOffer.Gpu> GPUS =
      List.of(new ScriptOffer.Gpu("0", "one", 1), new ScriptOffer.Gpu("1", "two", 1));

  @Test
  void noGpuIsGivenTwiceAndARefusalKeepsNone(@TempDir Path folder) throws IOException {
    try (GpuLease first = GpuLease.take(folder, GPUS, 1).orElseThrow()) {
      assertThat(GpuLease.take(folder, GPUS, 2)).isEmpty();
      try (GpuLease second = GpuLease.take(folder, GPUS, 1).orElseThrow()) {
        assertThat(first.ids()).containsExactly("0");
        assertThat(second.ids()).containsExactly("1");
      }
    }
    try (GpuLease both = GpuLease.take(folder, GPUS, 2).orElseThrow()) {
      assertThat(both.ids()).containsExactly("0", "1");
    }
  }
}
