package io.trainyard.localcluster.sharing;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The gateway's answer to a request, one line of JSON.
 *
 * @param problem a sentence for the user if the request was refused
 * @param secret the secret of a new token
 * @param membership what a computer needs that has joined
 * @param services the current addresses of the services on the sharing computer
 * @param invitations null from releases up to 0.6.0
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record GatewayAnswer(
    @Nullable String problem,
    @Nullable String secret,
    @Nullable Membership membership,
    @Nullable Map<String, String> services,
    @Nullable List<JoinedComputer> computers,
    @Nullable List<OpenInvitation> invitations) {
  static final GatewayAnswer OK = new GatewayAnswer(null, null, null, null, null, null);

  static GatewayAnswer refused(String problem) {
    return new GatewayAnswer(problem, null, null, null, null, null);
  }

  static GatewayAnswer invited(String secret, List<OpenInvitation> invitations) {
    return new GatewayAnswer(null, secret, null, null, null, invitations);
  }

  static GatewayAnswer joined(Membership membership) {
    return new GatewayAnswer(null, null, membership, null, null, null);
  }

  static GatewayAnswer reachable(Map<String, String> services) {
    return new GatewayAnswer(null, null, null, services, null, null);
  }

  static GatewayAnswer listed(List<JoinedComputer> computers, List<OpenInvitation> invitations) {
    return new GatewayAnswer(null, null, null, null, computers, invitations);
  }

  @Override
  public String toString() {
    return "GatewayAnswer[" + problem + "]";
  }
}
