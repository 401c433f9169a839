package io.trainyard.localcluster.certificate;

import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.data.LocalClusterFolder;
import io.trainyard.localcluster.home.PrivateFile;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.system.file.LockFile;
import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;

/** The secrets of the embedded mode and the local clusters, which have the same access token. */
public record LocalSecrets(TrainyardHome home) {
  /** Returns whether other computers may have got them since the sharing began. */
  public boolean areShared() {
    return folders().stream().anyMatch(folder -> Files.exists(folder.sharedClusterFile()));
  }

  /**
   * Forgets the invitations and the computers that have joined. The master, or else the next
   * gateway, then revokes the tokens of people.
   */
  public void endSharing() throws IOException {
    PrivateFile.write(home.sharingEndedFile(), "");
    for (LocalClusterFolder folder : folders()) {
      PatientFiles.delete(folder.sharedClusterFile());
    }
  }

  /**
   * Replaces the token. The next start creates passwords and certificates, because it finds none.
   *
   * @throws LocalClusterException if a local cluster runs
   */
  public void replace() throws IOException {
    replace(true);
  }

  /** Replaces the secrets, but can keep the token, which the user's scripts know. */
  public void replace(boolean alsoToken) throws IOException {
    LockFile lock = home.lockCluster();
    try (lock) {
      endSharing();
      for (LocalClusterFolder folder : folders()) {
        // The certificate is deleted first, because only the old password opens it.
        ClusterCertificate.delete(folder);
        folder.deletePassword();
      }
      if (alsoToken) {
        PatientFiles.delete(home.tokenFile());
        var _ = home.token();
      }
    }
  }

  private List<LocalClusterFolder> folders() {
    return Topology.withOwnData().stream()
        .map(topology -> new LocalClusterFolder(home.localClusterFolder(topology.name())))
        .toList();
  }
}
