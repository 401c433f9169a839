package io.trainyard.system.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcFilesTest {
  @TempDir Path folder;

  @Test
  void addsUpTheNamedLinesInBytes() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("status"), "Name:\tgröße\nVmRSS:\t  2 kB\nVmRSSx: 9 kB\nrchar: 5\n");

    assertThat(ProcFiles.bytes(file, "VmRSS")).hasValue(2048);
    assertThat(ProcFiles.bytes(file, "VmRSS", "rchar", "wchar")).hasValue(2053);
    assertThat(ProcFiles.bytes(file, "RSS")).isEmpty();
  }

  @Test
  void aMissingFileReportsNothing() {
    assertThat(ProcFiles.bytes(folder.resolve("none"), "VmRSS")).isEmpty();
  }
}
