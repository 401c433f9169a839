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
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LaunchSpecFactoryTest {
  @Test
  void kafkaAndCassandraHaveTwoMallocArenas(@TempDir Path home) throws IOException {
    Topology topology = Topology.standard();
    LocalClusterFolder folder = new LocalClusterFolder(home.resolve("box"));
    assertThat(folder.prepare(DataLayoutFingerprint.of(topology), Clock.systemUTC())).isEmpty();
    Map<Service, Integer> ports =
        topology.services().stream().collect(Collectors.toMap(service -> service, service -> 1));
    LaunchSpecFactory factory =
        new LaunchSpecFactory(
            new LocalClusterConfig(
                TrainyardHome.open(home),
                folder,
                topology,
                new ServiceEndpoints(ports, ports),
                Installation.find()),
            Map.of());

    assertThat(factory.create(new Service(ServiceKind.KAFKA, 1)).environment())
        .containsEntry("MALLOC_ARENA_MAX", "2");
    assertThat(factory.create(new Service(ServiceKind.CASSANDRA, 1)).environment())
        .containsEntry("MALLOC_ARENA_MAX", "2");
  }
}
