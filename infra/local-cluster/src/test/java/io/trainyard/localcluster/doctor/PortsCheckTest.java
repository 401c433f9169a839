package io.trainyard.localcluster.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.localcluster.doctor.TrialProcess.Outcome;
import io.trainyard.localcluster.port.PortAvailability;
import io.trainyard.localcluster.port.RequestedPorts;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

class PortsCheckTest {
  @Test
  void warnsIfAnotherProgramUsesADocumentedPort() {
    DoctorFinding finding = check("", 5000);

    assertThat(finding.status()).isEqualTo(CheckStatus.WARNING);
    assertThat(finding.found())
        .isEqualTo("5000 (python3, pid 7) is in use; the local cluster takes other ports");
    assertThat(finding.remedy()).isEqualTo("trainyard up --port master-1=5010");
    assertThat(check("").status()).isEqualTo(CheckStatus.OK);
  }

  @Test
  void failsIfARequiredPortIsInUse() {
    DoctorFinding finding = check("any,master=5010", 5010);

    assertThat(finding.status()).isEqualTo(CheckStatus.FAILS);
    assertThat(finding.found())
        .isEqualTo("5010 (python3, pid 7) is in use, but TRAINYARD_PORTS requires it for master-1");
    assertThat(finding.remedy()).isEqualTo("unset TRAINYARD_PORTS");
  }

  @Test
  void acceptsAnyPortsIfTheUserAllowsThem() {
    assertThat(check("any", 5000, 6379))
        .isEqualTo(DoctorFinding.ok("Ports", "The services take any free ports"));
  }

  @Test
  void findsTheProcessThatListensOnAPort() throws Exception {
    Assumptions.assumeTrue(Files.isReadable(Path.of("/proc/net/tcp")), "/proc is available");
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      assertThat(PortOwnerFinder.of(taken.getLocalPort()).orElseThrow())
          .contains(", pid " + ProcessHandle.current().pid());
    }
  }

  @Test
  void parsesTheOutputOfLsof() {
    assertThat(PortOwnerFinder.byLsof(new Outcome(0, "p4711\ncControlCe\nf9\n")))
        .contains("ControlCe, pid 4711");
    assertThat(PortOwnerFinder.byLsof(new Outcome(1, ""))).isEmpty();
    assertThat(PortOwnerFinder.byLsof(new Outcome(Outcome.NOT_STARTED, "no such file"))).isEmpty();
  }

  private static DoctorFinding check(String request, Integer... taken) {
    PortsCheck check =
        new PortsCheck(
            new Taken(Set.of(taken)),
            port -> Optional.of("python3, pid 7"),
            RequestedPorts.parse(request));
    return check.examine(Optional.empty(), false);
  }

  /** A machine on which these ports are in use. */
  private record Taken(Set<Integer> ports) implements PortAvailability {
    @Override
    public boolean isFree(String host, int port) {
      return !ports.contains(port);
    }

    @Override
    public int anyFree(String host) {
      return 20_000;
    }
  }
}
