package io.trainyard.localcluster.launch;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.localcluster.Service;
import io.trainyard.localcluster.ServiceEndpoints;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.data.DataLayoutFingerprint;
import io.trainyard.localcluster.data.LocalClusterFolder;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.install.Installation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeLaunchConfigTest {
  private static final String HELD_BYTES = "TRAINYARD_WORKER_HELD_BYTES";

  @Test
  void workersHoldTheSameDatasetsOnAnyNumberOfThreads(@TempDir Path home) throws IOException {
    Topology topology = Topology.standard();
    LocalClusterFolder folder = new LocalClusterFolder(home.resolve("box"));
    assertThat(folder.prepare(DataLayoutFingerprint.of(topology), Clock.systemUTC())).isEmpty();
    Map<Service, Integer> ports =
        topology.services().stream().collect(Collectors.toMap(service -> service, service -> 1));
    LocalClusterConfig config =
        new LocalClusterConfig(
            TrainyardHome.open(home),
            folder,
            topology,
            new ServiceEndpoints(ports, ports),
            Installation.find());
    Service worker = new Service(ServiceKind.WORKER, 1);

    assertThat(new NodeLaunchConfig(config, Map.of("TRAINYARD_THREADS", "16")).environment(worker))
        .containsKeys(HELD_BYTES, "TRAINYARD_THREADS_FILE")
        .isEqualTo(
            new NodeLaunchConfig(config, Map.of("TRAINYARD_THREADS", "1")).environment(worker));
    assertThat(new NodeLaunchConfig(config, Map.of(HELD_BYTES, "0")).environment(worker))
        .doesNotContainKey(HELD_BYTES);
  }

  @Test
  void nodesDoNotGetTheVariablesForAlertsOfContainers() throws IOException {
    String compose = Files.readString(Path.of("../compose/docker-compose.yml"));

    assertThat(Pattern.compile("\\$\\{(TRAINYARD_ALERT_\\w+)").matcher(compose).results())
        .isNotEmpty()
        .allMatch(found -> NodeLaunchConfig.OWN_VARIABLES.contains(found.group(1)));
  }
}
