package io.trainyard.localcluster.sharing;

import io.trainyard.contract.api.Version;
import io.trainyard.localcluster.LocalClusterException;

/** The gateway answered and refused the request. The message is a sentence for the user. */
public final class GatewayRefusal extends LocalClusterException {
  /** The start of the sentence that says which computer to update. */
  public static final String OTHER_VERSION = "This computer has Trainyard ";

  GatewayRefusal(String message) {
    super(message);
  }

  static GatewayRefusal ofVersions(Version computer, Version cluster) {
    String remedy =
        computer.isOlderThan(cluster)
            ? "this computer to " + cluster.text()
            : "the sharing computer to " + computer.text();
    return new GatewayRefusal(
        OTHER_VERSION
            + "%s, but the cluster has %s; update %s."
                .formatted(computer.text(), cluster.text(), remedy));
  }
}
