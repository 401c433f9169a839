package io.trainyard.node.dataset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.system.download.Downloader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SuppressWarnings("NullAway.Init")
class MnistFinderTest {
  @TempDir Path folder;

  private HttpServer server;

  @BeforeEach
  void serve() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private URI mirror() {
    return URI.create("http://127.0.0.1:%d/".formatted(server.getAddress().getPort()));
  }

  private void answers(int status, byte[] body) {
    server.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(status, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
  }

  private static byte[] packed(byte[] bytes) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (GZIPOutputStream gzip = new GZIPOutputStream(out)) {
      gzip.write(bytes);
    }
    return out.toByteArray();
  }

  private void assertUnavailable(MnistFinder files, String... words) throws IOException {
    assertThatThrownBy(() -> files.find(new StoreProgressListener() {}))
        .isInstanceOfSatisfying(
            TrainyardException.class,
            e -> assertThat(e.code()).isEqualTo(ErrorCode.MNIST_UNAVAILABLE))
        .hasMessageContainingAll(words)
        .hasMessageContaining("TRAINYARD_MNIST_DIR");
    if (Files.exists(cache())) {
      assertThat(cache()).isEmptyDirectory();
    }
  }

  private Path cache() {
    return folder.resolve("cache");
  }

  @Test
  void listsAllPlacesThatWereTried() throws IOException {
    answers(404, new byte[0]);

    assertUnavailable(
        new MnistFinder(Optional.of(folder), cache(), List.of(mirror()), new Downloader(Map.of())),
        "folder " + folder,
        "the local cache",
        mirror().toString(),
        "it answered 404");
  }

  @Test
  void rejectsFilesThatAreNotMnist() throws IOException {
    for (MnistFile file : MnistFile.values()) {
      Files.write(folder.resolve(file.packedName()), packed(new byte[1000]));
    }

    assertUnavailable(
        new MnistFinder(Optional.of(folder), cache(), List.of(), new Downloader(Map.of())),
        "is not the original file of MNIST");
  }

  @Test
  void deletesADownloadThatIsNotMnist() throws IOException {
    answers(200, packed(new byte[1000]));

    assertUnavailable(
        new MnistFinder(Optional.empty(), cache(), List.of(mirror()), new Downloader(Map.of())),
        "a wrong checksum");
  }

  @Test
  void deletesADownloadThatIsNotGzip() throws IOException {
    answers(
        200,
        "<html>log in to this network</html>".getBytes(java.nio.charset.StandardCharsets.UTF_8));

    assertUnavailable(
        new MnistFinder(Optional.empty(), cache(), List.of(mirror()), new Downloader(Map.of())),
        "a web page");
  }

  @Test
  void stopsADownloadThatIsTooLarge() throws IOException {
    answers(200, new byte[33_000_000]);

    assertUnavailable(
        new MnistFinder(Optional.empty(), cache(), List.of(mirror()), new Downloader(Map.of())),
        "more than");
  }

  @Test
  void stopsReadingAtTheExpectedSize() throws IOException {
    Path bomb = Files.write(folder.resolve("labels.gz"), packed(new byte[50_000_000]));

    assertThat(MnistFile.TEST_LABELS.matches(bomb)).isFalse();
  }
}
