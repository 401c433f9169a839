package io.trainyard.installer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NativePlatformTest {
  private final NativePlatform linux =
      new NativePlatform(NativePlatform.Os.LINUX, NativePlatform.Cpu.X86_64);
  private final NativePlatform mac =
      new NativePlatform(NativePlatform.Os.MAC, NativePlatform.Cpu.ARM_64);

  @ParameterizedTest
  @ValueSource(
      strings = {
        "linux/amd64/libzstd-jni-1.5.6-10.so",
        "org/xerial/snappy/native/Linux/x86_64/libsnappyjava.so",
        "com/sun/jna/linux-x86-64/libjnidispatch.so",
        "jni/x86_64-Linux/libjffi-1.2.so",
        "META-INF/native/libnetty_transport_native_epoll_x86_64.so",
        "redis-server-6.2.6-v5-linux-amd64",
        "org/bytedeco/openblas/linux-x86_64/libgcc_s.so.1",
        "libprism_sw.so",
        "ai/onnxruntime/native/linux-x64/libonnxruntime.so",
        "native/lib/linux-x86_64/cpu/libtokenizers.so",
        "native/lib/tokenizers.properties",
        "com/sun/jna/platform/mac/Carbon.class",
        "images/windows/arm.png"
      })
  void keepsNativeCodeForThisPlatformAndOtherFiles(String entry) {
    assertThat(linux.isUseless(entry)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "linux/i386/libzstd-jni-1.5.6-10.so",
        "org/xerial/snappy/native/Linux/android-aarch64/libsnappyjava.so",
        "org/xerial/snappy/native/Linux/x86/libsnappyjava.so",
        "com/sun/jna/linux-x86/libjnidispatch.so",
        "jni/Darwin/libjffi-1.2.jnilib",
        "jni/ppc64-AIX/libjffi-1.2.a",
        "META-INF/native/libnetty_tcnative_linux_aarch_64.so",
        "net/jpountz/util/win32/amd64/liblz4-java.so",
        "redis-server-5.0.14.1-windows-amd64.exe",
        "redis-server-6.2.7-linux-386"
      })
  void removesNativeCodeForOtherPlatforms(String entry) {
    assertThat(linux.isForOtherPlatform(entry)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ai/onnxruntime/native/osx-x64/libonnxruntime.dylib",
        "ai/onnxruntime/native/osx-aarch64/libonnxruntime.dylib.dSYM/Contents/Info.plist",
        "ai/onnxruntime/native/osx-aarch64/x.dylib.dSYM/Contents/Resources/DWARF/x.dylib",
        "org/bytedeco/openblas/windows-x86_64/jniopenblas.obj",
        "native/lib/win-x86_64/cpu/libstdc++-6.dll"
      })
  void removesDebugSymbolsAndTheCodeOfOtherProcessors(String entry) {
    assertThat(mac.isUseless(entry)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"jni/Darwin/libjffi-1.2.jnilib", "redis-server-6.2.6-v5-darwin-arm64"})
  void recognizesTheNamesOfOtherSystems(String entry) {
    assertThat(mac.isForOtherPlatform(entry)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "Linux, x86_64, LINUX, X86_64",
    "Darwin, aarch64, MAC, ARM_64",
    "Windows, amd64, WINDOWS, X86_64"
  })
  void readsTheNamesOfAJdk(
      String system, String cpu, NativePlatform.Os os, NativePlatform.Cpu kind) {
    assertThat(NativePlatform.of(system, cpu)).isEqualTo(new NativePlatform(os, kind));
  }

  @ParameterizedTest
  @CsvSource({
    "nd4j-native-1.0.0-M2.1-linux-x86_64-onednn.jar, true",
    "javafx-base-21.0.12-linux.jar, true",
    "nd4j-native-1.0.0-M2.1-windows-x86_64.jar, false",
    "javafx-base-21.0.12-win.jar, false",
    "jnr-x86asm-1.0.2.jar, false"
  })
  void knowsTheJarsThatWindowsCannotUse(String jar, boolean other) {
    assertThat(NativePlatform.of("Windows", "x86_64").isJarOfOtherPlatform(jar)).isEqualTo(other);
  }
}
