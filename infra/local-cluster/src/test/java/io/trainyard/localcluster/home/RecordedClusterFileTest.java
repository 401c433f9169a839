package io.trainyard.localcluster.home;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.codec.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Reads the {@code cluster.json} of every released version. {@code -Drecorded.write=VERSION}
 * records the file that this version writes.
 */
class RecordedClusterFileTest {
  private static final Path ALL = Path.of("src/test/resources/recorded");
  private static final ClusterFile WRITTEN =
      new ClusterFile(
          ClusterFile.FORMAT,
          "http://127.0.0.1:5000",
          List.of("http://127.0.0.1:8000", "http://127.0.0.1:9001"),
          List.of("127.0.0.1:9092"),
          List.of("127.0.0.1:9042"),
          "redis://127.0.0.1:6379",
          "default");

  @TempDir Path folder;

  static List<Path> recordings() throws IOException {
    try (var folders = Files.list(ALL)) {
      return folders.sorted().toList();
    }
  }

  @Test
  @EnabledIfSystemProperty(named = "recorded.write", matches = "[0-9][0-9a-z.-]+")
  void write() throws IOException {
    Path set = Files.createDirectories(ALL.resolve(System.getProperty("recorded.write")));
    Files.writeString(set.resolve("cluster.json"), Json.pretty(WRITTEN) + "\n");
  }

  @ParameterizedTest
  @MethodSource("recordings")
  void readsTheFileOfAReleasedVersion(Path recording) throws IOException {
    ClusterFile read = ClusterFile.read(recording.resolve("cluster.json"));

    assertThat(read.master()).isEqualTo(WRITTEN.master());
    assertThat(read.workers()).isEqualTo(WRITTEN.workers());
    assertThat(read.kafka()).isEqualTo(WRITTEN.kafka());
    assertThat(read.cassandra()).isEqualTo(WRITTEN.cassandra());
    assertThat(read.redis()).isEqualTo(WRITTEN.redis());
    assertThat(read.topology()).isEqualTo(WRITTEN.topology());
  }

  @Test
  void refusesTheFileOfANewerVersion() throws IOException {
    Path file = folder.resolve("cluster.json");
    Files.writeString(file, "{\"format\": 2, \"master\": \"http://127.0.0.1:5000\"}");

    assertThatThrownBy(() -> ClusterFile.read(file))
        .hasMessage("a newer Trainyard wrote it (format 2, this one reads 1); update this one");
  }
}
