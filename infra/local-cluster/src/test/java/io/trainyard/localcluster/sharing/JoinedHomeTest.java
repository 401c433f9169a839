package io.trainyard.localcluster.sharing;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.localcluster.home.TrainyardHome;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JoinedHomeTest {
  /** A zip file has neither links nor POSIX permissions, as Windows for an ordinary user. */
  @Test
  void joinsOnAFileSystemWithoutLinks(@TempDir Path folder) throws IOException {
    try (FileSystem disk =
        FileSystems.newFileSystem(folder.resolve("c.zip"), Map.of("create", true))) {
      TrainyardHome home = TrainyardHome.open(disk.getPath("/Users/Ada/.trainyard"));
      Membership member = new Membership("ada", "secret", "id", "password", "token", Map.of());

      new JoinedHome(home).create(new JoinedCluster("127.0.0.1", 1, "fingerprint", member, null));

      assertThat(home.active().folder()).isEqualTo(home.joined());
      assertThat(home.active().token().secret()).isEqualTo("token");
    }
  }
}
