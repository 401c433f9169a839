package io.trainyard.localcluster.certificate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.localcluster.data.LocalClusterFolder;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.process.HomeLock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalSecretsTest {
  @TempDir Path folder;

  @Test
  void replacesEverySecretAndEndsTheSharing() throws IOException {
    TrainyardHome home = TrainyardHome.open(folder);
    LocalClusterFolder full =
        new LocalClusterFolder(Files.createDirectory(home.localClusterFolder("full")));
    Files.createFile(full.sharedClusterFile());
    String token = home.token().secret();
    String password = full.login().password();
    String certificate = ClusterCertificate.of(full).fingerprint(password);
    String clusterId = full.kafkaClusterId();

    new LocalSecrets(home).replace();

    assertThat(home.authHeaderFile())
        .content()
        .doesNotContain(token)
        .contains(home.token().secret());
    assertThat(full.login().password()).isNotEqualTo(password);
    assertThat(ClusterCertificate.of(full).fingerprint(full.login().password()))
        .isNotEqualTo(certificate);
    assertThat(full.kafkaClusterId()).isEqualTo(clusterId);
    assertThat(new LocalSecrets(home).areShared()).isFalse();
  }

  @Test
  void changesNothingWhileAClusterRuns() throws IOException {
    TrainyardHome home = TrainyardHome.open(folder);
    String token = home.token().secret();
    HomeLock running = HomeLock.acquire(home.clusterLock());

    try (running) {
      assertThatThrownBy(() -> new LocalSecrets(home).replace())
          .hasMessageContaining("already runs");
    }

    assertThat(home.token().secret()).isEqualTo(token);
  }
}
