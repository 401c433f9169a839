package io.trainyard.localcluster.sharing;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The first line of a connection to the gateway, in JSON.
 *
 * @param secret that of the token for {@link Action#JOIN}, the service password for {@link
 *     Action#INVITE}, else that of the joined computer
 * @param version of the program that asks
 * @param name of the computer for {@link Action#JOIN}, of the service for {@link Action#CONNECT}
 */
record GatewayRequest(Action action, String secret, String version, @Nullable String name) {
  /** What the gateway shall do. */
  enum Action {
    /** Create a token for one more computer. */
    INVITE,
    JOIN,
    /** Show that both sides can reach each other. */
    PING,
    /** Forward the rest of the connection to a service. */
    CONNECT,
    LEAVE
  }

  GatewayRequest {
    // Strangers can send JSON without these fields.
    Objects.requireNonNull(action, "action");
    Objects.requireNonNull(secret, "secret");
    Objects.requireNonNull(version, "version");
  }

  GatewayRequest(Action action, String secret, @Nullable String name) {
    this(action, secret, ownVersion(), name);
  }

  /** The version of this program; empty if it runs from a class folder. */
  static String ownVersion() {
    return Objects.requireNonNullElse(
        GatewayRequest.class.getPackage().getImplementationVersion(), "");
  }

  @Override
  public String toString() {
    return "GatewayRequest[" + action + ", " + name + "]";
  }
}
