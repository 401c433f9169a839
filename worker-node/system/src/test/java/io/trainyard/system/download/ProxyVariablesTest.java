package io.trainyard.system.download;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProxyVariablesTest {
  private static final URI SECURE = URI.create("https://files.hub.example/f");

  @Test
  void choosesTheVariableByTheSchemeAndPrefersLowerCase() throws DownloadException {
    ProxyVariables proxies =
        new ProxyVariables(
            Map.of(
                "https_proxy", "a:1", "HTTPS_PROXY", "b:2", "http_proxy", "", "HTTP_PROXY", "c"));

    assertThat(proxies.proxyFor(SECURE)).contains(new HttpProxy("a", 1, ""));
    assertThat(proxies.proxyFor(URI.create("http://hub.example")))
        .contains(new HttpProxy("c", 80, ""));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "*                    | files.hub.example | true",
        "x.test, HUB.example  | files.hub.example | true",
        ".hub.example         | hub.example       | true",
        "*.hub.example        | files.hub.example | true",
        "hub.example:443      | hub.example       | true",
        "hub.example:8443     | hub.example       | false",
        "ub.example,,         | hub.example       | false",
        "192.0.2.0/25         | 192.0.2.127       | true",
        "192.0.2.0/25         | 192.0.2.128       | false",
        "::1                  | [::1]             | true"
      })
  void leavesOutTheHostsOfNoProxy(String list, String host, boolean direct)
      throws DownloadException {
    ProxyVariables proxies = new ProxyVariables(Map.of("HTTPS_PROXY", "p:1", "no_proxy", list));

    assertThat(proxies.proxyFor(URI.create("https://" + host)).isEmpty()).isEqualTo(direct);
  }

  @ParameterizedTest
  @ValueSource(strings = {"socks5://ann:secret@p:1", "https://p", "p:99999", "ann:secret@", "p/x"})
  void refusesAnInvalidProxyWithoutShowingIt(String value) {
    assertThatThrownBy(() -> new ProxyVariables(Map.of("HTTPS_PROXY", value)).proxyFor(SECURE))
        .hasMessage(
            "HTTPS_PROXY is not an address such as http://user:password@proxy.example:8080");
  }

  @Test
  void readsEveryEscapedPassword() throws DownloadException {
    Random random = new Random(5);
    for (int i = 0; i < 1000; i++) {
      String password = text(random);
      String escaped = URLEncoder.encode(password, StandardCharsets.UTF_8).replace("+", "%20");

      assertThat(HttpProxy.parse("V", "http://ann:" + escaped + "@proxy:3128/"))
          .isEqualTo(new HttpProxy("proxy", 3128, "ann:" + password));
    }
  }

  @Test
  void acceptsOrRefusesAnyValuesWithASentence() {
    Random random = new Random(6);
    for (int i = 0; i < 5000; i++) {
      ProxyVariables proxies =
          new ProxyVariables(Map.of("HTTPS_PROXY", text(random), "NO_PROXY", text(random)));
      try {
        proxies.proxyFor(SECURE).ifPresent(proxy -> assertThat(proxy.port()).isBetween(0, 65_535));
      } catch (DownloadException e) {
        assertThat(e).hasMessageStartingWith("HTTPS_PROXY is not an address");
      }
    }
  }

  private static String text(Random random) {
    String alphabet = "a19%:@/.,[]+* é";
    return random
        .ints(random.nextInt(12), 0, alphabet.length())
        .mapToObj(i -> alphabet.substring(i, i + 1))
        .collect(Collectors.joining());
  }
}
