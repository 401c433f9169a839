package io.trainyard.node.download;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who gets to see a token or the password of a proxy. */
class DownloaderCredentialsTest extends DownloaderFixture {
  private static final String LOGIN = "Proxy-Authorization: Basic YW5uOnBAc3M=";

  @Test
  void sendsATokenOnlyToItsServer() throws Exception {
    server.answers(exchange ->
        exchange.status(
            302,
            exchange.number() == 1
                ? "Location: /moved"
                : "Location: http://" + other.hostAndPort() + "/f"));
    other.answers(exchange -> exchange.send(FILE));

    fetchWithToken(" hf_secret\n");

    assertThat(server.requests)
        .hasSize(2)
        .allMatch(request -> request.contains("Authorization: Bearer hf_secret"));
    assertThat(other.requests).singleElement().asString().doesNotContain("secret");
  }

  @Test
  void showsAProxyNoToken() throws Exception {
    environment.put("http_proxy", other.hostAndPort());
    other.answers(exchange -> exchange.send(FILE));

    fetchWithToken("hf_secret");

    assertThat(other.requests).singleElement().asString().doesNotContain("secret");
  }

  @ParameterizedTest
  @ValueSource(strings = {"hf_expired", "hf_two\nlines", "hf_“quoted”"})
  void aBadTokenDoesNotStopTheDownloadOfAPublicFile(String token) throws Exception {
    server.answers(exchange -> {
      if (exchange.request().contains("Authorization")) {
        exchange.status(401);
      } else {
        exchange.send(FILE);
      }
    });

    fetchWithToken(token);
  }

  private void fetchWithToken(String token) throws Exception {
    downloader().withToken(download().from(), token).fetch(download(), (bytes, of) -> {});
    assertThat(folder.resolve("file")).hasBinaryContent(FILE);
  }

  @Test
  void sendsThePasswordOnlyToTheProxy() throws Exception {
    environment.put("http_proxy", "http://ann:p%40ss@" + other.hostAndPort());
    environment.put("NO_PROXY", "localhost");
    String direct = server.hostAndPort().replace("127.0.0.1", "localhost");
    other.answers(exchange -> exchange.status(307, "Location: http://" + direct + "/f"));
    server.answers(exchange -> exchange.send(FILE));

    assertDownloads();

    assertThat(other.requests)
        .singleElement()
        .asString()
        .startsWith("GET " + download().from())
        .contains(LOGIN);
    assertThat(server.requests).singleElement().asString().doesNotContain("Authorization");
  }

  @ParameterizedTest
  @ValueSource(strings = {"http", "https"})
  void reportsAProxyThatRefusesThePassword(String scheme) {
    environment.put(scheme + "_proxy", other.hostAndPort());
    other.answers(
        exchange -> exchange.status(407, "Proxy-Authenticate: Basic realm=x", "Content-Length: 0"));

    assertThatThrownBy(() -> downloader().probe(URI.create(scheme + "://" + server.hostAndPort())))
        .hasMessage("the proxy needs a correct user and password");
  }

  @Test
  void sendsThePasswordForATunnel() {
    environment.put("HTTPS_PROXY", "ann:p@ss@" + other.hostAndPort());
    other.answers(exchange -> exchange.status(403, "Content-Length: 0"));

    assertThatThrownBy(() -> downloader().probe(URI.create("https://" + server.hostAndPort())))
        .hasMessage("the proxy " + other.hostAndPort() + " refuses the connection");
    assertThat(other.requests.get(0)).startsWith("CONNECT " + server.hostAndPort()).contains(LOGIN);
  }
}
