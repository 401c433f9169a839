package io.trainyard.localcluster.control;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class SupervisorLauncherTest {
  @Test
  void withoutSetsidMacOsUsesAShellAndWindowsNone() {
    Map<String, String> environment = Map.of("PATH", "/nowhere");

    assertThat(SupervisorLauncher.detachedCommandPrefix("Mac OS X", environment)).startsWith("sh");
    assertThat(SupervisorLauncher.detachedCommandPrefix("Windows 11", environment)).isEmpty();
  }
}
