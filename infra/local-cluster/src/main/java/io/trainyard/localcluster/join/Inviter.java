package io.trainyard.localcluster.join;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.certificate.ClusterCertificate;
import io.trainyard.localcluster.control.StatusWatch;
import io.trainyard.localcluster.control.SupervisorClient;
import io.trainyard.localcluster.data.LocalClusterFolder;
import io.trainyard.localcluster.home.ClusterFile;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.sharing.ComputerAddresses;
import io.trainyard.localcluster.sharing.GatewayAddress;
import io.trainyard.localcluster.sharing.GatewayClient;
import io.trainyard.localcluster.sharing.Invitation;
import io.trainyard.localcluster.sharing.JoinToken;
import io.trainyard.localcluster.supervise.ServiceStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Opens the running cluster to other computers, and invites one. Blocking. */
public record Inviter(TrainyardHome home) {
  private static final Duration LONGEST = Duration.ofMinutes(2);

  public Invitation invite() throws IOException {
    LocalClusterFolder folder =
        new LocalClusterFolder(
            home.localClusterFolder(ClusterFile.read(home.clusterFile()).topology()));
    String password = folder.login().password();
    String fingerprint = ClusterCertificate.of(folder).fingerprint(password);
    new SupervisorClient(home).share();
    int port = awaitGateway();
    String secret = new GatewayClient("127.0.0.1", port, fingerprint).invite(password);
    List<String> addresses = ComputerAddresses.ofThisComputer();
    if (addresses.isEmpty()) {
      throw new LocalClusterException("This computer is in no network, so no other one can join.");
    }
    return new Invitation(new GatewayAddress(addresses, port), new JoinToken(secret, fingerprint));
  }

  /** Returns the port of the gateway when it is ready. */
  private int awaitGateway() throws IOException {
    StatusWatch watch = new SupervisorClient(home).watch();
    long end = System.nanoTime() + LONGEST.toNanos();
    while (System.nanoTime() < end) {
      Optional<ServiceStatus> gateway =
          watch
              .next(Duration.ofSeconds(5))
              .orElseThrow(() -> new LocalClusterException("The local cluster has stopped."))
              .services()
              .stream()
              .filter(service -> service.kind() == ServiceKind.GATEWAY)
              .findFirst();
      if (gateway.isPresent() && gateway.get().isUp()) {
        String address = gateway.get().address();
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
      }
    }
    throw new LocalClusterException(
        "The gateway for other computers did not start in time; its log is gateway.log in the folder box-…/log of "
            + home.folder()
            + ".");
  }
}
