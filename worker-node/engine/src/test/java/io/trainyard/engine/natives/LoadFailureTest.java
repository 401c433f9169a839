package io.trainyard.engine.natives;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.internal.converter.InstallCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LoadFailureTest {
  private final Throwable notInitialised = thrown("onnxruntime.dll: DLL initialization failed");

  @TempDir Path java;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "dlopen(/t/libxgboost4j.dylib, 0x0001): Library not loaded: @rpath/libomp.dylib\n  Reason: tried",
        "/t/libxgboost4j.so: libgomp.so.1: cannot open shared object file"
      })
  void namesTheCommandThatInstallsOpenMp(String message) {
    assertThat(LoadFailure.of(thrown(message)))
        .isEqualTo(new LoadFailure("OpenMP is missing", InstallCommand.ofOpenMp()));
  }

  @Test
  void namesTheCommandThatInstallsMissingDlls() {
    assertThat(LoadFailure.of(thrown("xgboost4j.dll: Can't find dependent libraries")).remedy())
        .isEqualTo("winget install Microsoft.VCRedist.2015+.x64");
  }

  @Test
  void passesOnOtherReasons() {
    assertThat(LoadFailure.of(thrown("/t/libxgboost4j.so: failed to map segment")).text())
        .startsWith("/t/libxgboost4j.so: failed to map segment; the folder");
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
