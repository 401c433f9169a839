package io.trainyard.node.download;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.system.download.Download;
import io.trainyard.system.download.Downloader;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Two scripted servers, and a file to download from them. */
@SuppressWarnings("NullAway.Init")
abstract class DownloaderFixture {
  static final byte[] FILE = new byte[3000];

  static {
    new Random(1).nextBytes(FILE);
  }

  @TempDir Path folder;
  final Map<String, String> environment = new HashMap<>();
  final List<Long> progress = new ArrayList<>();
  Duration stallTimeout = Duration.ofSeconds(30);
  ScriptedServer server;
  ScriptedServer other;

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

  Download download() {
    return new Download(
        URI.create("http://" + server.hostAndPort() + "/file"),
        folder.resolve("file"),
        FILE.length,
        FILE.length,
        part -> Arrays.equals(Files.readAllBytes(part), FILE));
  }

  Downloader downloader() {
    return new Downloader(environment, stallTimeout, Duration.ofMillis(1));
  }

  void assertDownloads() throws Exception {
    downloader().fetch(download(), (bytes, of) -> progress.add(bytes));
    assertThat(folder.resolve("file")).hasBinaryContent(FILE);
    assertThat(folder.toFile().list()).containsExactly("file");
  }
}
