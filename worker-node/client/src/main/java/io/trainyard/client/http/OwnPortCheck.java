package io.trainyard.client.http;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.system.port.PortOwners;
import java.io.IOException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Path;

/** Refuses nodes of this computer whose port belongs to another user. Thread-safe. */
public final class OwnPortCheck implements NodeCheck {
  private final PortOwners owners;

  public OwnPortCheck(PortOwners owners) {
    this.owners = owners;
  }

  /** Accepts the programs of this user and of the owner of the file with the access token. */
  public static OwnPortCheck of(Path tokenFile) {
    return new OwnPortCheck(PortOwners.ofThisComputer().trustingOwnerOf(tokenFile));
  }

  @Override
  public void check(URI node) {
    if (isTaken(node)) {
      throw new TrainyardException(
          ErrorCode.MASTER_UNAVAILABLE,
          "Port "
              + port(node)
              + " belongs to a program of another user, which did not get your access token;"
              + " restart your cluster with `trainyard down` and `trainyard start`, which takes a"
              + " free port.");
    }
  }

  private boolean isTaken(URI node) {
    try {
      return owners.isTakenByAnotherUser(node.getHost(), port(node));
    } catch (UnknownHostException e) {
      return false; // The request itself will fail, with a better message.
    } catch (IOException e) {
      throw new TrainyardException(
          ErrorCode.MASTER_UNAVAILABLE, "It is unknown whose program listens at " + node + ".", e);
    }
  }

  private static int port(URI node) {
    int usual = "https".equals(node.getScheme()) ? 443 : 80;
    return node.getPort() < 0 ? usual : node.getPort();
  }
}
