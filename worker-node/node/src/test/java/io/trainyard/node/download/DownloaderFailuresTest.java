package io.trainyard.node.download;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.system.download.Download;
import io.trainyard.system.download.DownloadException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a download that cannot succeed reports. */
class DownloaderFailuresTest extends DownloaderFixture {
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
  void namesTheHostThatRefusesAfterARedirect() {
    redirectToOtherHost();
    other.answers(exchange -> exchange.status(403));

    assertFails("after a redirect to localhost, it answered 403");
  }

  @Test
  void namesTheHostThatEndsTheConnectionAfterARedirect() {
    redirectToOtherHost();
    other.answers(exchange -> {});

    assertThatThrownBy(() -> downloader().probe(download().from()))
        .hasMessage("after a redirect to localhost, it ends the connection without an answer");
  }

  private void redirectToOtherHost() {
    String host = other.hostAndPort().replace("127.0.0.1", "localhost");
    server.answers(exchange -> exchange.status(302, "Location: http://" + host + "/f?key=secret"));
  }

  @Test
  void reportsAWrongChecksum() {
    server.answers(exchange -> exchange.send(new byte[3000]));

    assertFails("the file that it sends has a wrong checksum");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Content-Type: text/html", "Content-Type: application/octet-stream"})
  void recognisesAWebPage(String header) {
    server.answers(exchange -> {
      exchange.status(200, header);
      exchange.write("\n<!DOCTYPE html><p>Log in".getBytes(StandardCharsets.UTF_8));
    });

    assertFails("it sends a web page in place of the file, perhaps the login of this network");
  }

  @Test
  void stopsABodyThatIsTooLong() {
    server.answers(exchange -> {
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

  private void assertFails(String message) {
    assertThatThrownBy(() -> downloader().fetch(download(), (bytes, of) -> {}))
        .isInstanceOf(DownloadException.class)
        .hasMessage(message);
    assertThat(folder).isEmptyDirectory();
  }
}
