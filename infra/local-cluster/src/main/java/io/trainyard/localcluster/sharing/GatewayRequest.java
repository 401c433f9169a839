package io.trainyard.localcluster.sharing;

import io.trainyard.localcluster.sharing.GatewayClient.Invitee;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The first line of a connection to the gateway, in JSON.
 *
 * @param secret that of the token for {@link Action#JOIN}, the proof of the certificate's key for
 *     the actions of the host, else that of the joined computer
 * @param version always {@link #RELEASED_VERSION}
 * @param name of the service for {@link Action#CONNECT}, the id of an invitation for {@link
 *     Action#REVOKE}, else of a computer
 * @param protocol of the program that asks; null from releases up to 0.3.0
 * @param link the id of the {@link TunnelLink} that asks; null from other programs, and from
 *     releases up to 0.5.0
 * @param invitee for whom {@link Action#INVITE} is; null for the host's own computer, and for a
 *     room
 * @param knowsRoles null from releases up to 0.5.0, which cannot read the refusals of roles
 * @param limits of the invitation for {@link Action#INVITE}; null from releases up to 0.6.0
 */
record GatewayRequest(
    Action action,
    String secret,
    String version,
    @Nullable String name,
    @Nullable ProgramProtocol protocol,
    @Nullable String link,
    @Nullable Invitee invitee,
    @Nullable Boolean knowsRoles,
    @Nullable InvitationLimits limits) {
  /** The gateways of all releases up to 0.3.0 refuse a request with any other text. */
  static final String RELEASED_VERSION = "0.1.0-SNAPSHOT";

  enum Action {
    /** The host creates an invitation. */
    INVITE,
    /** The host lists the joined computers and the open invitations. */
    LIST,
    /** The host revokes an invitation. */
    REVOKE,
    /** The host removes a computer. */
    REMOVE,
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

  static GatewayRequest of(
      Action action, String secret, @Nullable String name, @Nullable String link) {
    return new GatewayRequest(
        action, secret, RELEASED_VERSION, name, ProgramProtocol.OWN, link, null, true, null);
  }

  static GatewayRequest invite(String secret, @Nullable Invitee invitee, InvitationLimits limits) {
    return new GatewayRequest(
        Action.INVITE,
        secret,
        RELEASED_VERSION,
        null,
        ProgramProtocol.OWN,
        null,
        invitee,
        true,
        limits);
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
