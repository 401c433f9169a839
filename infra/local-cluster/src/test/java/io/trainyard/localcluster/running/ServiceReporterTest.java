package io.trainyard.localcluster.running;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.internal.supervisor.ServiceReport;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.data.LocalClusterFolder;
import io.trainyard.localcluster.supervise.ServiceStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServiceReporterTest {
  @TempDir Path folder;

  private static List<ServiceStatus> redis(ServiceStatus.State state) {
    return List.of(
        new ServiceStatus(
            "redis", ServiceKind.REDIS, ProcessHandle.current().pid(), "", state, null, 0, null));
  }

  @Test
  void anOutageLastsFromAnUnaskedEndUntilTheServiceIsUp() throws IOException {
    Path file = folder.resolve(ServiceReport.FILE);
    ServiceReporter reporter =
        new ServiceReporter(file, new LocalClusterFolder(folder), Clock.systemUTC());
    Files.write(Files.createDirectories(folder.resolve("data/redis")).resolve("dump"), new byte[7]);

    Stream.of(
            "STARTING",
            "UP",
            "RESTARTING",
            "STARTING",
            "RESTARTING",
            "UP",
            "RESTARTING",
            "STARTING")
        .forEach(state -> reporter.noteOutages(redis(ServiceStatus.State.valueOf(state))));
    reporter.measure(redis(ServiceStatus.State.STARTING));

    ServiceReport report = Json.read(Files.readAllBytes(file), ServiceReport.class);
    assertThat(report.outages())
        .extracting(outage -> outage.back() != null)
        .containsExactly(true, false);
    assertThat(report.services()).extracting(ServiceReport.Usage::diskBytes).containsExactly(7L);
  }
}
