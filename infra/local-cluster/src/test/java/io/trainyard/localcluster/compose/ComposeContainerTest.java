package io.trainyard.localcluster.compose;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ComposeContainerTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "running|Up 2 minutes (healthy)|UP|true",
        "running|Up 2 minutes|UP|true",
        "running|Up 3 seconds (health: starting)|STARTING|false",
        "running|Up 2 minutes (unhealthy)|UNHEALTHY|false",
        "exited|Exited (0) 2 minutes ago|DONE|true",
        "exited|Exited (137) 2 minutes ago|DOWN|false",
        "restarting|Restarting (1) 2 seconds ago|DOWN|false",
        "created|Created|DOWN|false",
      })
  void derivesTheStateFromDockersStatus(
      String state, String status, ComposeContainer.State shown, boolean ready) {
    ComposeContainer container = parse("master", state, status, "");

    assertThat(container.state()).isEqualTo(shown);
    assertThat(container.isReady()).isEqualTo(ready);
  }

  @Test
  void theAddressIsThePublishedPort() {
    assertThat(parse("master", "running", "Up", "127.0.0.1:5000->5000/tcp").address())
        .isEqualTo("127.0.0.1:5000");
    assertThat(parse("kafka-2", "running", "Up", "9094/tcp, 127.0.0.1:9093->9092/tcp").address())
        .isEqualTo("127.0.0.1:9093");
    assertThat(parse("worker", "running", "Up", "8000/tcp").address()).isEmpty();
  }

  @Test
  void servicesBehindTheProxyHaveTheAddressOfTheirLabel() {
    String service = "redis\tredis_1\trunning\tUp\t6379/tcp\t127.0.0.1:6380";
    String proxy =
        "127.0.0.1:6380->6379/tcp, 127.0.0.1:9092-9094->9092-9094/tcp, 127.0.0.1:9000->9000/tcp";

    assertThat(ComposeContainer.parse(service).orElseThrow().address()).isEqualTo("127.0.0.1:6380");
    assertThat(parse("proxy", "running", "Up", proxy).address()).isEmpty();
  }

  @Test
  void ignoresOtherLines() {
    assertThat(ComposeContainer.parse("")).isEmpty();
    assertThat(ComposeContainer.parse("\tname\trunning\tUp\t\t")).isEmpty();
  }

  private static ComposeContainer parse(String service, String state, String status, String ports) {
    String line = String.join("\t", service, service + "_1", state, status, ports, "");
    return ComposeContainer.parse(line).orElseThrow();
  }
}
