package io.trainyard.node.worker.script;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "nvidia-smi is a script for sh")
class GpuAccessTest {
  private static final String VISIBLE = "CUDA_VISIBLE_DEVICES";

  @TempDir Path dev;
  @TempDir Path programs;

  @BeforeEach
  void makeDevices() throws IOException {
    for (String name :
        List.of("sda", "kfd", "dri/renderD128", "nvidiactl", "nvidia-uvm", "nvidia1", "nvidia3")) {
      Files.createDirectories(dev.resolve(name));
    }
    FakePrograms.write(programs.resolve("nvidia-smi"), "echo '    Minor Number     : 3'");
  }

  @Test
  void aSandboxShowsOnlyTheScriptsCardWhichIsThenTheFirst() throws IOException {
    GpuAccess access = access(true, "1");

    assertThat(devices(access)).containsExactlyInAnyOrder("nvidiactl", "nvidia-uvm", "nvidia3");
    assertThat(access.variables()).containsEntry(VISIBLE, "0");
  }

  @Test
  void otherwiseTheVariableNamesIt() throws IOException {
    assertThat(access(false, "1").variables()).containsEntry(VISIBLE, "1");
    assertThat(access(true, "MIG-a").variables()).containsEntry(VISIBLE, "MIG-a");
  }

  @Test
  void aScriptWithoutGpusGetsNoCard() throws IOException {
    assertThat(access(true).variables()).containsEntry(VISIBLE, "-1");
    assertThat(devices(access(true))).isEmpty();
  }

  @Test
  void cardsOfAmdAreNotHidden() throws IOException {
    Files.delete(programs.resolve("nvidia-smi"));

    assertThat(access(true).variables()).isEmpty();
    assertThat(devices(access(true))).containsExactlyInAnyOrder("kfd", "dri/renderD128");
  }

  private GpuAccess access(boolean sandbox, String... ids) throws IOException {
    return GpuAccess.of(List.of(ids), sandbox, Map.of("PATH", programs.toString()));
  }

  private List<String> devices(GpuAccess access) {
    return access.devicesIn(dev).stream().map(device -> "" + dev.relativize(device)).toList();
  }
}
