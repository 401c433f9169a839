package io.trainyard.cli.cluster;

import io.trainyard.cli.command.ClusterAccess;
import io.trainyard.cli.terminal.Console;
import io.trainyard.client.ClientConfig;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.team.Denial;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.join.RemoteCluster;
import io.trainyard.localcluster.sharing.JoinException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The cluster of another computer, which this one uses without running a process for it. */
final class RemoteClusterAccess implements ClusterAccess {
  private final RemoteCluster remote;
  private @Nullable TrainyardClient client;

  RemoteClusterAccess(RemoteCluster remote) {
    this.remote = remote;
  }

  @Override
  public TrainyardClient ensureUp(Console progress) {
    return client();
  }

  @Override
  public TrainyardClient client() {
    if (client == null) {
      client =
          new TrainyardClient(
              ClientConfig.pinned(List.of(address()), token(), remote.fingerprint()));
    }
    return client;
  }

  /** The sentences for joining would doubt an address that has already worked. */
  private URI address() {
    String addresses = remote.addresses().text();
    try {
      return remote.find();
    } catch (JoinException e) {
      throw switch (e.obstacle()) {
        case OTHER_COMPUTER -> Denial.OTHER_CERTIFICATE.of(ErrorCode.UNAUTHORIZED, addresses);
        case NO_LOCAL_NETWORK -> e;
        default -> Denial.HOST_AWAY.of(ErrorCode.MASTER_UNAVAILABLE, addresses);
      };
    }
  }

  @Override
  public String token() {
    return remote.token();
  }

  @Override
  public Path headerFile() {
    throw new LocalClusterException(
        "The cluster of another computer has no header file. Use the curl command of your invitation.");
  }
}
