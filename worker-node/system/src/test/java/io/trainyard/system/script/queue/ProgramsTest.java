package io.trainyard.system.script.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class ProgramsTest {
  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "a link that leads nowhere stands in")
  void anAliasOfWindowsIsFoundAlthoughJavaCannotFollowIt(@TempDir Path root) throws IOException {
    Path apps = Files.createDirectory(root.resolve("WindowsApps"));
    Files.createSymbolicLink(root.resolve("python.exe"), Path.of("nowhere"));
    Path alias = Files.createSymbolicLink(apps.resolve("python.exe"), Path.of("nowhere"));

    assertThat(Programs.find("python", Map.of("Path", root + ":" + apps))).contains(alias);
  }
}
