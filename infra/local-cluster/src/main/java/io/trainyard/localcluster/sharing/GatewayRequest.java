package io.trainyard.localcluster.sharing;

import io.trainyard.contract.api.Version;
import io.trainyard.localcluster.sharing.GatewayClient.Invitee;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The first line of a connection to the gateway, in JSON.
 *
 * @param secret that of the token for {@link Action#JOIN}, the proof of the certificate's key for
 *     the actions of the host, else that of the joined computer
 * @param version of the program that asks
 * @param name of the service for {@link Action#CONNECT}, the id of an invitation for {@link
 *     Action#REVOKE}, else of a computer
 * @param link the id of the {@link TunnelLink} that asks; null from other programs
 * @param invitee for whom {@link Action#INVITE} is; null for the host's own computer, and for a
 *     room
 * @param limits of the invitation for {@link Action#INVITE}
 */
record GatewayRequest(
    Action action,
    String secret,
    String version,
    @Nullable String name,
    @Nullable String link,
    @Nullable Invitee invitee,
    @Nullable InvitationLimits limits) {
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
    return new GatewayRequest(action, secret, Version.CURRENT.text(), name, link, null, null);
  }

  static GatewayRequest invite(String secret, @Nullable Invitee invitee, InvitationLimits limits) {
    return new GatewayRequest(
        Action.INVITE, secret, Version.CURRENT.text(), null, null, invitee, limits);
  }

  String linkOrUnstated() {
    return link == null ? "" : link;
  }

  @Override
  public String toString() {
    return "GatewayRequest[" + action + ", " + name + "]";
  }
}
