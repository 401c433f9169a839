package io.trainyard.localcluster.sharing;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The first line of a connection to the gateway, in JSON.
 *
 * @param secret that of the token for {@link Action#JOIN}, the service password for {@link
 *     Action#INVITE}, else that of the joined computer
 * @param version always {@link #RELEASED_VERSION}
 * @param name of the computer for {@link Action#JOIN}, of the service for {@link Action#CONNECT}
 * @param protocol of the program that asks; null from releases up to 0.3.0
 * @param link the id of the {@link TunnelLink} that asks; null from other programs, and from
 *     releases up to 0.5.0
 */
record GatewayRequest(
    Action action,
    String secret,
    String version,
    @Nullable String name,
    @Nullable ProgramProtocol protocol,
    @Nullable String link) {
  /** The gateways of all releases up to 0.3.0 refuse a request with any other text. */
  static final String RELEASED_VERSION = "0.1.0-SNAPSHOT";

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

  GatewayRequest(Action action, String secret, @Nullable String name, @Nullable String link) {
    this(action, secret, RELEASED_VERSION, name, ProgramProtocol.OWN, link);
  }

  String linkOrUnstated() {
    return link == null ? "" : link;
  }

  ProgramProtocol protocolOrUnstated() {
    return protocol == null ? ProgramProtocol.UNSTATED : protocol;
  }

  @Override
  public String toString() {
    return "GatewayRequest[" + action + ", " + name + "]";
  }
}
