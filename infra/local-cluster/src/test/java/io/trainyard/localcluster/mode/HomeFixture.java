package io.trainyard.localcluster.mode;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.data.DataLayoutFingerprint;
import io.trainyard.localcluster.data.LocalClusterFolder;
import io.trainyard.localcluster.home.TrainyardHome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;

/** A home with real folders. */
abstract class HomeFixture {
  @TempDir Path folder;

  TrainyardHome home() {
    return TrainyardHome.open(folder);
  }

  HomeMode mode() {
    return new HomeMode(home(), () -> false);
  }

  LocalClusterFolder fill(Topology topology, String content) throws IOException {
    return fill(LocalClusterFolder.of(home(), topology), topology, content);
  }

  static LocalClusterFolder fill(LocalClusterFolder data, Topology topology, String content)
      throws IOException {
    assertThat(data.prepare(DataLayoutFingerprint.of(topology), Clock.systemUTC())).isEmpty();
    Files.writeString(data.data().resolve("runs"), content);
    return data;
  }

  /** What the next start would show. */
  String content() throws IOException {
    return Files.readString(
        LocalClusterFolder.of(home(), mode().topology()).data().resolve("runs"));
  }

  List<String> names() throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.matches("box-.*|move.*"))
          .toList();
    }
  }
}
