package io.trainyard.localcluster.sharing;

import io.trainyard.localcluster.LocalClusterException;

/** The gateway answered and refused the request. The message is a sentence for the user. */
public final class GatewayRefusal extends LocalClusterException {
  GatewayRefusal(String message) {
    super(message);
  }
}
