package io.trainyard.localcluster.sharing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.localcluster.LocalClusterException;
import java.io.IOException;
import java.net.ServerSocket;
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
    assertThat(GatewayAddress.parse(text)).isEqualTo(new GatewayAddress(host, port));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "http://a", "a:b", "a:700000", "a b", "a:70000"})
  void refusesOtherTexts(String text) {
    assertThatThrownBy(() -> GatewayAddress.parse(text))
        .isInstanceOf(LocalClusterException.class)
        .hasMessageContaining("192.168.1.20:7443");
  }

  @Test
  void saysThatNothingAnswers() throws IOException {
    int port;
    try (ServerSocket free = new ServerSocket(0)) {
      port = free.getLocalPort();
    }
    GatewayAddress nobody = new GatewayAddress("127.0.0.1", port);

    assertThatThrownBy(() -> nobody.call("x", client -> client.invite("")))
        .isInstanceOf(LocalClusterException.class)
        .hasMessageContaining("Nothing answers at 127.0.0.1:" + port);
  }
}
