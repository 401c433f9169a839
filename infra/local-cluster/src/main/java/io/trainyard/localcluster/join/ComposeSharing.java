package io.trainyard.localcluster.join;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.certificate.ClusterCertificate;
import io.trainyard.localcluster.compose.ComposeContainer;
import io.trainyard.localcluster.compose.ComposeFolder;
import io.trainyard.localcluster.compose.ComposeTool;
import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.util.Optional;

/** Starts, finds and ends the gateway of the cluster in containers. Blocking. */
public record ComposeSharing(ComposeFolder folder, ComposeTool tool) {
  private static final String GATEWAY = "gateway";
  private static final String LISTENS =
      "until (</dev/tcp/127.0.0.1/7443) 2>/dev/null; do sleep 0.2; done";

  HostedGateway open() throws IOException {
    if (running().isEmpty()) {
      var _ = certificate();
      // A container whose start has failed would keep its port.
      run("rm", "--stop", "--force", GATEWAY);
      // The other containers keep their settings, whatever the variables of this shell are.
      run("up", "--detach", "--no-build", "--no-recreate", GATEWAY);
      run("exec", "-T", GATEWAY, "timeout", "120", "bash", "-c", LISTENS);
    }
    return running().orElseThrow(() -> new LocalClusterException("The gateway has ended."));
  }

  Optional<HostedGateway> running() throws IOException {
    try {
      for (ComposeContainer container : tool.containers()) {
        if (container.service().equals(GATEWAY) && container.isRunning() && folder.isShared()) {
          int port = URI.create("//" + container.address()).getPort();
          String password = Files.readString(folder.servicePasswordFile()).strip();
          return Optional.of(HostedGateway.at(port, certificate(), password));
        }
      }
      return Optional.empty();
    } catch (InterruptedException e) {
      throw interrupted();
    }
  }

  /** With new secrets, which are a token and a password, the running containers restart. */
  public void end(boolean newSecrets) throws IOException, InterruptedException {
    boolean runs = tool.containers().stream().anyMatch(ComposeContainer::isRunning);
    run("rm", "--stop", "--force", GATEWAY);
    if (newSecrets) {
      run("--profile", "more", "stop");
      PatientFiles.delete(folder.secrets().resolve("token"));
      PatientFiles.delete(folder.servicePasswordFile());
    }
    PatientFiles.deleteTree(folder.certificateFolder());
    if (newSecrets && runs) {
      run("up", "--no-build", "--no-recreate", "first-start");
      run("--profile", "more", "start");
    }
  }

  private ClusterCertificate certificate() throws IOException {
    return ClusterCertificate.in(folder.certificateFolder(), folder.servicePasswordFile());
  }

  private void run(String... words) throws IOException {
    try {
      tool.run(words);
    } catch (InterruptedException e) {
      throw interrupted();
    }
  }

  private static IOException interrupted() {
    Thread.currentThread().interrupt();
    return new InterruptedIOException("Waiting for Docker was interrupted.");
  }
}
