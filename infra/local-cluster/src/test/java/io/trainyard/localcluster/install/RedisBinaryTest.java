package io.trainyard.localcluster.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.localcluster.LocalClusterException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RedisBinaryTest {
  private static final String BUNDLED = "lib/redis/bin/valkey-server";

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({"6.0.16, false", "9.0.12, false", "9.1.0, false", "9.1.1, true", "10.0.0, true"})
  void prefersAnInstalledOneOnlyIfItIsNewer(String version, boolean preferred) throws IOException {
    program(BUNDLED, "echo Valkey server v=9.1.0 sha=0");
    Path installed = program("path/redis-server", "echo Redis server v=" + version + " sha=0");

    assertThat(find())
        .isEqualTo(preferred ? installed : folder.resolve("bin/redis/bin/valkey-server"));
  }

  @Test
  void takesAnOlderOneIfTheBundledOneDoesNotStart() throws IOException {
    program(BUNDLED, "echo v=9.1.0; exit 127");
    Path installed = program("path/valkey-server", "echo v=7.2.4");

    assertThat(find()).isEqualTo(installed);
  }

  @ParameterizedTest
  @CsvSource({"0, arm64", "134, amd64"})
  void appleSiliconWithoutOpenSslTakesTheProgramForIntel(int exitCode, String taken)
      throws IOException {
    program("lib/redis/bin/redis-server-darwin-arm64", "echo v=6.2.6; exit " + exitCode);
    program("lib/redis/bin/redis-server-darwin-amd64", "echo v=6.2.6");

    assertThat(find()).hasFileName("redis-server-darwin-" + taken);
  }

  @Test
  void explainsWhatToInstallIfNoneStartsOrHasAccessControl() throws IOException {
    program("path/redis-server", "echo v=5.0.14");
    program("path/valkey-server", "exit 127");

    assertThatThrownBy(this::find)
        .isInstanceOf(LocalClusterException.class)
        .hasMessageContaining("install redis-server or valkey-server");
  }

  @ParameterizedTest
  @CsvSource({
    "apt-get, sudo apt-get install redis-server",
    "dnf, sudo dnf install valkey",
    "pacman, sudo pacman -S valkey"
  })
  @EnabledOnOs(OS.LINUX)
  void withoutAnyItNamesTheCommandOfThisSystem(String packageManager, String command)
      throws IOException {
    program("path/" + packageManager, "exit 1");

    assertThatThrownBy(this::find).hasMessageEndingWith(command);
  }

  @Test
  void takesAnInstalledOneIfTheBuildHasNone() throws IOException {
    Path installed = program("path/redis-server", "echo v=6.0.16");

    assertThat(find()).isEqualTo(installed);
  }

  @Test
  void copiesOnceAndReplacesAChangedCopyOfTheSameSize() throws IOException {
    Path original = program(BUNDLED, "echo v=9.1.0");
    Path copy = find();
    var written = Files.getLastModifiedTime(copy);
    assertThat(Files.getLastModifiedTime(find())).isEqualTo(written);

    Files.writeString(copy, Files.readString(copy).replace("9.1.0", "9.9.9"));

    assertThat(find()).hasSameBinaryContentAs(original);
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, architectures = "amd64")
  void theBuildBringsValkeyWithItsOpenSsl() {
    BuiltRedis.assumeDownloaded();
    RedisBinary.Found found = new RedisBinary("", Installation.find(), folder).find();

    assertThat(found.version()).hasToString("9.1.0");
    assertThat(found.program().resolveSibling("../lib/libssl.so.3")).isRegularFile();
    assertThat(found.program().resolveSibling("../lib/libcrypto.so.3")).isRegularFile();
  }

  private Path find() {
    Installation installation = new Installation.Distribution(folder.resolve("lib"));
    return new RedisBinary(
            folder.resolve("path") + ":/nowhere", installation, folder.resolve("bin"))
        .find()
        .program();
  }

  private Path program(String name, String script) throws IOException {
    Path program = folder.resolve(name);
    Files.createDirectories(program.getParent());
    Files.writeString(program, "#!/bin/sh\n" + script + "\n");
    assertThat(program.toFile().setExecutable(true)).isTrue();
    return program;
  }
}
