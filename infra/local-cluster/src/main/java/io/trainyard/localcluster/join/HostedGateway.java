package io.trainyard.localcluster.join;

import io.trainyard.contract.team.PersonRequest;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.certificate.ClusterCertificate;
import io.trainyard.localcluster.sharing.ComputerAddresses;
import io.trainyard.localcluster.sharing.GatewayAddress;
import io.trainyard.localcluster.sharing.GatewayClient;
import io.trainyard.localcluster.sharing.Invitation;
import io.trainyard.localcluster.sharing.InvitationLimits;
import io.trainyard.localcluster.sharing.JoinToken;
import java.io.IOException;
import java.util.List;

/**
 * The running gateway of a cluster on this computer, for its host. Blocking.
 *
 * @param proof shows the gateway that the host is asking
 */
public record HostedGateway(GatewayClient client, int port, String fingerprint, String proof) {
  /** The port is the same on loopback and for other computers. */
  public static HostedGateway at(int port, ClusterCertificate certificate, String password)
      throws IOException {
    String fingerprint = certificate.fingerprint(password);
    String proof = ClusterCertificate.proofOfKey(certificate.keyStore());
    return new HostedGateway(
        new GatewayClient("127.0.0.1", port, fingerprint), port, fingerprint, proof);
  }

  /**
   * Invites computers that lend their cores: one with the rights of the host, or a room of members.
   */
  public Invitation invite(InvitationLimits limits) throws IOException {
    return new Invitation(
        address(), new JoinToken(client.invite(proof, null, limits), fingerprint), null);
  }

  /** Adds or changes a person, and invites them. */
  public Invitation invite(String person, PersonRequest request, boolean lends) throws IOException {
    GatewayAddress address = address();
    var invitee = new GatewayClient.Invitee(person, request, lends);
    String secret = client.invite(proof, invitee, InvitationLimits.DEFAULT);
    return new Invitation(address, new JoinToken(secret, fingerprint), client.publicKeyPin());
  }

  private GatewayAddress address() throws IOException {
    List<String> addresses = ComputerAddresses.ofThisComputer();
    if (addresses.isEmpty()) {
      throw new LocalClusterException("This computer is in no network, so no other one can join.");
    }
    return new GatewayAddress(addresses, port);
  }

  @Override
  public String toString() {
    return "HostedGateway[" + port + "]";
  }
}
