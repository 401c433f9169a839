package io.trainyard.client.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.system.port.PortOwners;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OwnPortCheckTest {
  @TempDir private Path processes;

  private int own;

  @BeforeEach
  void setUp() throws IOException {
    Files.createDirectory(processes.resolve("net"));
    own =
        (Integer) Files.getAttribute(Files.createDirectory(processes.resolve("self")), "unix:uid");
  }

  @Test
  void refusesAPortOfThisComputerThatAnotherUserHasTaken() throws IOException {
    NodeCheck check = checkWithPort5000Of(own + 1);
    assertThatThrownBy(() -> check.check(URI.create("http://127.0.0.1:5000")))
        .isInstanceOfSatisfying(
            TrainyardException.class,
            refused -> assertThat(refused.code()).isEqualTo(ErrorCode.MASTER_UNAVAILABLE))
        .hasMessageStartingWith("Port 5000 belongs to a program of another user");
    assertThatCode(() -> check.check(URI.create("http://127.0.0.1:8000")))
        .doesNotThrowAnyException();
    assertThatCode(() -> check.check(URI.create("http://192.0.2.1:5000")))
        .doesNotThrowAnyException();
  }

  @Test
  void acceptsPortsOfTheSameUserAndOfRoot() throws IOException {
    for (int user : new int[] {own, 0}) {
      NodeCheck check = checkWithPort5000Of(user);
      assertThatCode(() -> check.check(URI.create("http://127.0.0.1:5000")))
          .doesNotThrowAnyException();
    }
  }

  @Test
  void anAddressWithoutAPortHasTheUsualOne() throws IOException {
    NodeCheck http = checkWithPortOf(80, own + 1);
    assertThatThrownBy(() -> http.check(URI.create("http://localhost")))
        .hasMessageStartingWith("Port 80 belongs to");
    assertThatCode(() -> http.check(URI.create("https://localhost"))).doesNotThrowAnyException();
    NodeCheck https = checkWithPortOf(443, own + 1);
    assertThatThrownBy(() -> https.check(URI.create("https://localhost")))
        .hasMessageStartingWith("Port 443 belongs to");
  }

  private NodeCheck checkWithPort5000Of(int user) throws IOException {
    return checkWithPortOf(5000, user);
  }

  /** As Linux lists a program that listens on a port. */
  private NodeCheck checkWithPortOf(int port, int user) throws IOException {
    Files.writeString(
        processes.resolve("net/tcp"),
        ("  sl  local_address rem_address   st\n"
                + "   0: 00000000:%04X 00000000:0000 0A 00000000:00000000 00:00000000 00000000"
                + " %d        0 92 1 000000000cc32681 100 0 0 10 0\n")
            .formatted(port, user));
    return new OwnPortCheck(new PortOwners(processes));
  }
}
