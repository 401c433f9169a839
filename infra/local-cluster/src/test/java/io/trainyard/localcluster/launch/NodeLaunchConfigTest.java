package io.trainyard.localcluster.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class NodeLaunchConfigTest {
  @Test
  void nodesDoNotGetTheVariablesForAlertsOfContainers() throws IOException {
    String compose = Files.readString(Path.of("../compose/docker-compose.yml"));

    assertThat(Pattern.compile("\\$\\{(TRAINYARD_ALERT_\\w+)").matcher(compose).results())
        .isNotEmpty()
        .allMatch(found -> NodeLaunchConfig.OWN_VARIABLES.contains(found.group(1)));
  }
}
