package io.trainyard.localcluster.sharing;

import static io.trainyard.localcluster.sharing.InvitationLimits.DEFAULT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.sharing.ComputerAddresses.Found;
import java.io.IOException;
import java.net.NoRouteToHostException;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GatewayAddressTest {
  @ParameterizedTest
  @CsvSource({
    "192.168.1.20, 192.168.1.20, 7443",
    "lab-3.example.org:7500, lab-3.example.org, 7500",
    "' laptop ', laptop, 7443",
    "[fe80::1]:80, [fe80::1], 80",
  })
  void readsHostAndPort(String text, String host, int port) {
    assertThat(GatewayAddress.parse(text)).isEqualTo(new GatewayAddress(List.of(host), port));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "http://a", "a:b", "a:700000", "a b", "a:70000", "a+", "+a", "a:1+b:1"})
  void refusesOtherTexts(String text) {
    assertThatThrownBy(() -> GatewayAddress.parse(text))
        .isInstanceOf(LocalClusterException.class)
        .hasMessageContaining("192.168.1.20:7443");
  }

  @Test
  void readsEveryListOfHostsThatItWrites() {
    Random random = new Random(1);
    List<String> kinds = List.of("192.168.1.20", "lab-3.example.org", "[fe80::1]", "10.8.0.2");
    for (int count = 1; count <= GatewayAddress.MAX_HOSTS; count++) {
      List<String> hosts = random.ints(count, 0, kinds.size()).mapToObj(kinds::get).toList();
      GatewayAddress address = new GatewayAddress(hosts, random.nextInt(65_536));

      assertThat(GatewayAddress.parse(address.text())).isEqualTo(address);
      assertThat(address.text()).doesNotContainAnyWhitespaces();
    }
    assertThatThrownBy(() -> GatewayAddress.parse("a+".repeat(GatewayAddress.MAX_HOSTS) + "a"))
        .isInstanceOf(LocalClusterException.class);
  }

  @Test
  void aCableComesBeforeVpnsAndVirtualNetworks() {
    List<Found> newestFirst =
        List.of(
            new Found("10.8.0.2", "office", 7, true),
            new Found("10.9.0.2", "tap0", 6, false),
            new Found("192.168.2.20", "wlan0", 5, false),
            new Found("172.17.0.1", "docker0", 3, false),
            new Found("192.168.1.20", "eth0", 2, false));

    assertThat(ComputerAddresses.bestFirst(newestFirst))
        .containsExactly("192.168.1.20", "192.168.2.20", "10.9.0.2", "10.8.0.2", "172.17.0.1");
  }

  @Test
  void onlyAMissingRouteOnAMacPointsToItsPermission() {
    GatewayAddress address = new GatewayAddress(List.of("desk"), 7443);

    assertThat(address.unreachable(new NoRouteToHostException(), "Mac OS X"))
        .hasMessageContaining("Privacy & Security > Local Network")
        .hasMessageNotContaining("firewall");
    assertThat(address.unreachable(new SocketTimeoutException(), "Mac OS X"))
        .hasMessageContaining("firewall");
    assertThat(address.unreachable(new NoRouteToHostException(), "Linux"))
        .hasMessageContaining("firewall");
  }

  @Test
  void saysThatNothingAnswers() throws IOException {
    int port;
    try (ServerSocket free = new ServerSocket(0)) {
      port = free.getLocalPort();
    }
    GatewayAddress nobody = new GatewayAddress(List.of("127.0.0.1"), port);

    assertThatThrownBy(() -> nobody.call("x", client -> client.invite("", null, DEFAULT)))
        .isInstanceOf(LocalClusterException.class)
        .hasMessageContaining("Nothing answers at 127.0.0.1:" + port);
  }
}
