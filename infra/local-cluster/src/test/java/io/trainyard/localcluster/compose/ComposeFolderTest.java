package io.trainyard.localcluster.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.localcluster.LocalClusterException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ComposeFolderTest {
  @TempDir Path place;

  @Test
  void findsTheFolderInTheSourceTree() {
    assertThat(ComposeFolder.find(Map.of(), place).folder()).endsWith(Path.of("infra", "compose"));
  }

  @Test
  void prefersTheFolderThatTheEnvironmentNames() throws IOException {
    assertThat(named().folder()).isEqualTo(place.toAbsolutePath());
    assertThatThrownBy(
            () -> ComposeFolder.find(Map.of(ComposeFolder.VARIABLE, place + "/elsewhere"), place))
        .isInstanceOf(LocalClusterException.class)
        .hasMessageContaining("docker-compose.yml");
  }

  @Test
  void keepsSecretsInTheComposeFolderOnlyIfItHasAFolderForThem() throws IOException {
    assertThat(named().secrets()).isEqualTo(place.resolve("own"));
    assertThat(named().hasOwnSecrets()).isFalse();

    Files.createDirectory(place.resolve("secrets"));
    assertThat(named().secrets()).isEqualTo(place.resolve("secrets"));
    assertThat(named().hasOwnSecrets()).isTrue();
  }

  @Test
  void explainsHowToStartTheCluster() throws IOException {
    ComposeFolder folder = named();

    assertThat(folder.wasStarted()).isFalse();
    assertThatThrownBy(folder::addresses)
        .isInstanceOf(LocalClusterException.class)
        .hasMessageContaining("up --compose");
  }

  @Test
  void readsAddressesAndTokenOfAStartedCluster() throws IOException {
    Path secrets = Files.createDirectories(place.resolve("secrets"));
    ComposeFolder folder = named();
    Files.writeString(secrets.resolve("token"), "s3cret\n");
    Files.writeString(
        secrets.resolve("cluster.json"),
        """
        {"master": "http://127.0.0.1:5010",
         "workers": ["http://127.0.0.1:8000", "http://127.0.0.1:9001"],
         "kafka": ["localhost:9092"], "cassandra": ["127.0.0.1:9042"],
         "redis": "redis://127.0.0.1:6379", "topology": "compose"}
        """);

    assertThat(folder.wasStarted()).isTrue();
    assertThat(folder.token()).isEqualTo("s3cret");
    assertThat(folder.addresses())
        .containsExactly(
            URI.create("http://127.0.0.1:5010"),
            URI.create("http://127.0.0.1:8000"),
            URI.create("http://127.0.0.1:9001"));
  }

  private ComposeFolder named() throws IOException {
    Path file = place.resolve("docker-compose.yml");
    if (!Files.exists(file)) {
      Files.createFile(file);
    }
    return ComposeFolder.find(
        Map.of(ComposeFolder.VARIABLE, place.toString()), place.resolve("own"));
  }
}
