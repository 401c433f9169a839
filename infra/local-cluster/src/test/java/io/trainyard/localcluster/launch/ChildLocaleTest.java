package io.trainyard.localcluster.launch;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.localcluster.Service;
import io.trainyard.localcluster.ServiceEndpoints;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.data.LocalClusterFolder;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.install.ClassPath;
import io.trainyard.localcluster.install.Installation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Trainyard works in every locale of the user. */
class ChildLocaleTest {
  @TempDir Path folder;

  @Test
  void servicesRunInEnglishBecauseKafkaFailsInTurkish() {
    assertThat(
            JavaCommandLine.of(folder, folder).run(new ClassPath(folder, List.of("lib")), "Main"))
        .contains("-Duser.language=en", "-Duser.country=US");
  }

  @Test
  void nodesCanWriteAllFileNames() throws IOException {
    Topology topology = Topology.standard();
    Map<Service, Integer> ports =
        topology.services().stream().collect(Collectors.toMap(service -> service, service -> 1));
    LocalClusterConfig config =
        new LocalClusterConfig(
            TrainyardHome.open(folder),
            new LocalClusterFolder(folder),
            topology,
            new ServiceEndpoints(ports, ports),
            Installation.find());

    assertThat(
            new NodeLaunchConfig(config, Map.of()).environment(new Service(ServiceKind.MASTER, 1)))
        .containsEntry("LC_ALL", "C.UTF-8");
  }

  @ParameterizedTest
  @CsvSource({
    "LC_ALL=C, C.UTF-8",
    "LANG=C, C.UTF-8",
    "NONE=, C.UTF-8",
    "LC_ALL=de_DE.UTF-8, de_DE.UTF-8",
    "LANG=tr_TR.UTF-8, tr_TR.UTF-8"
  })
  void theCommandCanReadAllFileNames(String variable, String expected) throws IOException {
    StartScript script = new StartScript(folder, "echo ${LC_ALL:-${LC_CTYPE:-$LANG}}");

    assertThat(script.run(List.of(variable))).isEqualToIgnoringNewLines(expected);
  }
}
