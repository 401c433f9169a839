package io.trainyard.node.download;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.download.Download;
import io.trainyard.contract.download.DownloadException;
import io.trainyard.contract.download.Downloader;
import io.trainyard.contract.download.Patience;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@SuppressWarnings("NullAway.Init")
class DownloaderTest {
  private static final byte[] FILE = new byte[3000];
  private static final String LOGIN = "Proxy-Authorization: Basic YW5uOnBAc3M=";

  static {
    new Random(1).nextBytes(FILE);
  }

  @TempDir Path folder;
  private final Map<String, String> environment = new HashMap<>();
  private final List<Long> progress = new ArrayList<>();
  private Duration stallTimeout = Duration.ofSeconds(30);
  private ScriptedServer server;
  private ScriptedServer other;

  @BeforeEach
  void serve() throws IOException {
    server = new ScriptedServer();
    other = new ScriptedServer();
  }

  @AfterEach
  void stop() throws IOException {
    server.close();
    other.close();
  }

  @Test
  void resumesAfterEachBreak() throws Exception {
    server.answers(exchange -> exchange.send(FILE, 400));

    assertDownloads();

    assertThat(server.requests.get(1)).containsPattern("Range: bytes=[1-9]");
    assertThat(progress).isSorted().endsWith(3000L);
  }

  @Test
  void resumesAfterAStallAndAnErrorOfTheServer() throws Exception {
    stallTimeout = Duration.ofSeconds(1);
    server.answers(
        exchange -> {
          switch (exchange.number()) {
            case 1 -> {
              exchange.send(FILE, 1000);
              exchange.stall();
            }
            case 2 -> exchange.status(503);
            default -> exchange.send(FILE);
          }
        });

    assertDownloads();

    assertThat(server.requests.get(2)).contains("Range: bytes=1000-");
  }

  @Test
  void resumesABodyWithoutLengthThatEndsEarly() throws Exception {
    server.answers(
        exchange -> {
          if (exchange.number() > 1) {
            exchange.send(FILE);
            return;
          }
          exchange.status(200);
          exchange.write(Arrays.copyOf(FILE, 700));
        });

    assertDownloads();
  }

  @Test
  void startsAgainIfTheServerIgnoresTheRange() throws Exception {
    Files.write(Download.partOf(download().target()), Arrays.copyOf(FILE, 1000));
    server.answers(
        exchange -> {
          exchange.status(200, "Content-Length: 3000");
          exchange.write(FILE);
        });

    assertDownloads();

    assertThat(server.requests).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {1000, 3000, 4000})
  void replacesWrongBytesThatAnEarlierProcessLeft(int bytes) throws Exception {
    Files.write(Download.partOf(download().target()), new byte[bytes]);
    server.answers(exchange -> exchange.send(FILE));

    assertDownloads();
  }

  @Test
  void followsRedirectsWithTheRange() throws Exception {
    Files.write(Download.partOf(download().target()), Arrays.copyOf(FILE, 1000));
    server.answers(
        exchange ->
            exchange.status(
                302,
                exchange.number() == 1
                    ? "Location: /moved"
                    : "Location: http://" + other.hostAndPort() + "/f"));
    other.answers(exchange -> exchange.send(FILE));

    assertDownloads();

    assertThat(other.requests).singleElement().asString().contains("Range: bytes=1000-");
  }

  @ParameterizedTest
  @CsvSource({
    "/again, it redirects more than 10 times",
    "ftp://127.0.0.1/f, it redirects to an invalid address",
    "a b, it redirects to an invalid address"
  })
  void refusesRedirectsThatLeadNowhere(String location, String message) {
    server.answers(exchange -> exchange.status(302, "Location: " + location));

    assertFails(message);
  }

  @Test
  void givesUpIfNoNewBytesComeButKeepsItsPart() throws Exception {
    server.answers(
        exchange -> {
          exchange.status(200);
          exchange.write(Arrays.copyOf(FILE, 700));
        });
    assertThatThrownBy(() -> downloader().fetch(download(), (bytes, of) -> {}))
        .hasMessage("the download broke off after 700 bytes (the connection ended)");

    server.answers(exchange -> exchange.send(FILE));

    assertDownloads();
    assertThat(server.requests).last().asString().contains("Range: bytes=700-");
  }

  @Test
  void theLoginPageOfAWiFiThatComesBackCostsNoBytes() throws Exception {
    server.answers(
        exchange -> {
          if (exchange.number() == 2) {
            exchange.status(200, "Content-Type: text/html");
            exchange.write("<html>Log in".getBytes(StandardCharsets.UTF_8));
          } else {
            exchange.send(FILE, 2000);
          }
        });

    assertDownloads();

    assertThat(server.requests.get(2)).contains("Range: bytes=2000-");
  }

  @Test
  void aCompletePartNeedsNoRequest() throws Exception {
    Files.write(Download.partOf(download().target()), FILE);

    assertDownloads();

    assertThat(server.requests).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {408, 429, 500, 503})
  void triesAgainIfAlreadyTheFirstAnswerIsBusy(int status) throws Exception {
    server.answers(
        exchange -> {
          if (exchange.number() < 4) {
            exchange.status(status);
          } else {
            exchange.send(FILE);
          }
        });

    assertDownloads();
  }

  @Test
  void noRequestComesBeforeTheTimeThatTheServerHasNamed() throws Exception {
    List<Long> times = new CopyOnWriteArrayList<>();
    server.answers(
        exchange -> {
          times.add(System.nanoTime());
          if (exchange.number() == 1) {
            exchange.status(429, "Retry-After: 1");
          } else {
            exchange.send(FILE);
          }
        });
    Downloader patient =
        downloader().withPatience(new Patience(Duration.ZERO, Duration.ofMinutes(1)));

    assertThatThrownBy(() -> patient.probe(download().from())).hasMessage("it answered 429");
    patient.fetch(download(), (bytes, of) -> {});

    assertThat(times).hasSize(2);
    assertThat(times.get(1) - times.get(0)).isGreaterThanOrEqualTo(1_000_000_000);
  }

  @Test
  void sendsATokenOnlyToItsServer() throws Exception {
    server.answers(
        exchange ->
            exchange.status(
                302,
                exchange.number() == 1
                    ? "Location: /moved"
                    : "Location: http://" + other.hostAndPort() + "/f"));
    other.answers(exchange -> exchange.send(FILE));

    fetchWithToken(" hf_secret\n");

    assertThat(server.requests)
        .hasSize(2)
        .allMatch(one -> one.contains("Authorization: Bearer hf_secret"));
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
    server.answers(
        exchange -> {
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
  void reportsAWrongChecksum() {
    server.answers(exchange -> exchange.send(new byte[3000]));

    assertFails("the file that it sends has a wrong checksum");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Content-Type: text/html", "Content-Type: application/octet-stream"})
  void recognisesAWebPage(String header) {
    server.answers(
        exchange -> {
          exchange.status(200, header);
          exchange.write("\n<!DOCTYPE html><p>Log in".getBytes(StandardCharsets.UTF_8));
        });

    assertFails("it sends a web page in place of the file, perhaps the login of this network");
  }

  @Test
  void stopsABodyThatIsTooLong() {
    server.answers(
        exchange -> {
          exchange.status(200);
          exchange.write(new byte[3001]);
        });

    assertFails("it sends more than 3000 bytes");
  }

  @Test
  void reportsAServerThatIsDown() throws IOException {
    server.close();

    assertFails("it cannot be reached");
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void reportsAFullDisk() throws IOException {
    Files.createSymbolicLink(Download.partOf(download().target()), Path.of("/dev/full"));
    server.answers(exchange -> exchange.send(FILE));

    assertFails("the disk of " + folder + " is full");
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

  /** Needs a process of its own, as this one may have made an HTTP client already. */
  @Test
  void sendsThePasswordForATunnel() throws Exception {
    other.answers(exchange -> exchange.status(403, "Content-Length: 0"));
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String classes = System.getProperty("java.class.path");
    String address = "https://" + server.hostAndPort();
    ProcessBuilder program =
        new ProcessBuilder(
            java, "-cp", classes, Probe.class.getName(), address, other.hostAndPort());

    byte[] output = program.redirectErrorStream(true).start().getInputStream().readAllBytes();

    assertThat(new String(output, StandardCharsets.UTF_8))
        .contains("the proxy " + other.hostAndPort() + " refuses the connection");
    assertThat(other.requests.get(0)).startsWith("CONNECT " + server.hostAndPort()).contains(LOGIN);
  }

  static final class Probe {
    private Probe() {}

    public static void main(String[] arguments) throws Exception {
      Downloader.allowProxyPasswords();
      new Downloader(Map.of("HTTPS_PROXY", "ann:p@ss@" + arguments[1]))
          .probe(URI.create(arguments[0]));
    }
  }

  private Download download() {
    return new Download(
        URI.create("http://" + server.hostAndPort() + "/file"),
        folder.resolve("file"),
        FILE.length,
        FILE.length,
        part -> Arrays.equals(Files.readAllBytes(part), FILE));
  }

  private Downloader downloader() {
    return new Downloader(environment, stallTimeout, Duration.ofMillis(1));
  }

  private void assertDownloads() throws Exception {
    downloader().fetch(download(), (bytes, of) -> progress.add(bytes));
    assertThat(folder.resolve("file")).hasBinaryContent(FILE);
    assertThat(folder.toFile().list()).containsExactly("file");
  }

  private void assertFails(String message) {
    assertThatThrownBy(() -> downloader().fetch(download(), (bytes, of) -> {}))
        .isInstanceOf(DownloadException.class)
        .hasMessage(message);
    assertThat(folder).isEmptyDirectory();
  }
}
