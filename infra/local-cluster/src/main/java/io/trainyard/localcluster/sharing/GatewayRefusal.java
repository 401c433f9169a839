package io.trainyard.localcluster.sharing;

import io.trainyard.localcluster.LocalClusterException;

/** The gateway answered and refused the request. The message is a sentence for the user. */
public final class GatewayRefusal extends LocalClusterException {
  private static final long serialVersionUID = 1L;

  GatewayRefusal(String message) {
    super(message);
  }
}
