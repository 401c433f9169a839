package io.trainyard.localcluster.certificate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.localcluster.data.LocalClusterFolder;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.system.file.LockFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LocalSecretsTest {
  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"embedded", "full"})
  void replacesEverySecretAndEndsTheSharing(String topology) throws IOException {
    TrainyardHome home = TrainyardHome.open(folder);
    LocalClusterFolder data =
        new LocalClusterFolder(Files.createDirectory(home.localClusterFolder(topology)));
    Files.createFile(data.sharedClusterFile());
    String token = home.token().secret();
    String password = data.login().password();
    String certificate = ClusterCertificate.of(data).fingerprint(password);
    String clusterId = data.kafkaClusterId();

    new LocalSecrets(home).replace();

    assertThat(home.authHeaderFile())
        .content()
        .doesNotContain(token)
        .contains(home.token().secret());
    assertThat(data.login().password()).isNotEqualTo(password);
    assertThat(ClusterCertificate.of(data).fingerprint(data.login().password()))
        .isNotEqualTo(certificate);
    assertThat(data.kafkaClusterId()).isEqualTo(clusterId);
    assertThat(new LocalSecrets(home).areShared()).isFalse();
    assertThat(home.sharingEndedFile()).exists();
  }

  @Test
  void changesNothingWhileAClusterRuns() throws IOException {
    TrainyardHome home = TrainyardHome.open(folder);
    String token = home.token().secret();
    LockFile running = home.lockCluster();

    try (running) {
      assertThatThrownBy(() -> new LocalSecrets(home).replace())
          .hasMessageContaining("already runs");
    }

    assertThat(home.token().secret()).isEqualTo(token);
  }
}
