package io.trainyard.engine.natives;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LoadFailureTest {
  private final Throwable notInitialised = thrown("onnxruntime.dll: DLL initialization failed");

  @TempDir Path java;

  @Test
  void namesTheCommandThatInstallsMissingDlls() {
    assertThat(LoadFailure.of(thrown("tokenizers.dll: Can't find dependent libraries")).remedy())
        .isEqualTo("winget install Microsoft.VCRedist.2015+.x64");
  }

  @Test
  void passesOnOtherReasons() {
    assertThat(LoadFailure.of(thrown("/t/libtokenizers.so: failed to map segment")).text())
        .startsWith("/t/libtokenizers.so: failed to map segment; the folder");
  }

  @Test
  void blamesOnlyAJdkWhoseCppRuntimeIsTooOld() throws IOException {
    LoadFailure other = LoadFailure.of(notInitialised);
    assertThat(LoadFailure.ofOnnxRuntime(notInitialised, java).remedy()).contains("VCRedist");
    writeDll(40);
    assertThat(LoadFailure.ofOnnxRuntime(notInitialised, java)).isEqualTo(other);
    writeDll(39);
    assertThat(LoadFailure.ofOnnxRuntime(notInitialised, java).text())
        .contains(java + " brings msvcp140.dll 14.39", "JAVA_HOME", "winget install")
        .doesNotContain("writable");
  }

  private void writeDll(int minor) throws IOException {
    Files.write(
        Files.createDirectories(java.resolve("bin")).resolve("msvcp140.dll"),
        HexFormat.of().parseHex("4d5a9000bd04effe00000100%02x000e000000".formatted(minor)));
  }

  private static Throwable thrown(String message) {
    return new ExceptionInInitializerError(new UnsatisfiedLinkError(message));
  }
}
