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
 * @param checksVersion null only from releases up to 0.7.0, which admit other versions
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record GatewayAnswer(
    @Nullable String problem,
    @Nullable String secret,
    @Nullable Membership membership,
    @Nullable Map<String, String> services,
    @Nullable List<JoinedComputer> computers,
    @Nullable List<OpenInvitation> invitations,
    @Nullable Boolean checksVersion) {
  static final GatewayAnswer OK = new GatewayAnswer(null, null, null, null, null, null, true);

  static GatewayAnswer refused(String problem) {
    return new GatewayAnswer(problem, null, null, null, null, null, true);
  }

  static GatewayAnswer invited(String secret) {
    return new GatewayAnswer(null, secret, null, null, null, null, true);
  }

  static GatewayAnswer joined(Membership membership) {
    return new GatewayAnswer(null, null, membership, null, null, null, true);
  }

  static GatewayAnswer reachable(Map<String, String> services) {
    return new GatewayAnswer(null, null, null, services, null, null, true);
  }

  static GatewayAnswer listed(List<JoinedComputer> computers, List<OpenInvitation> invitations) {
    return new GatewayAnswer(null, null, null, null, computers, invitations, true);
  }

  @Override
  public String toString() {
    return "GatewayAnswer[" + problem + "]";
  }
}
