package io.trainyard.localcluster.sharing;

import io.trainyard.contract.api.Route;
import io.trainyard.localcluster.home.Secrets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Lets a computer join. As text, it is the command for that, which the window also takes.
 *
 * @param publicKeyPin for curl; null in an invitation that was read from its text
 */
public record Invitation(GatewayAddress gateway, JoinToken token, @Nullable String publicKeyPin) {
  private static final String COMMAND = "trainyard join ";
  private static final Pattern TEXT =
      Pattern.compile("(?s)(?:.{0,200}?trainyard\\s+join\\s+)?(\\S+)\\s+([\\w\\s-]+)[`\"'”]?");

  /** Accepts the words before it and the line breaks that a chat or a mail can add. */
  public static Invitation parse(String text) {
    Matcher parts = TEXT.matcher(text.replace('\u00A0', ' ').strip());
    if (text.length() > 1000 || !parts.matches()) {
      throw new JoinException(
          JoinException.Obstacle.INCOMPLETE, "The invitation is not complete; copy all of it.");
    }
    JoinToken token = JoinToken.parse(parts.group(2));
    return new Invitation(GatewayAddress.parse(parts.group(1)), token, null);
  }

  /** Returns a first request with curl; empty for lending. The pin still counts with {@code -k}. */
  public Optional<String> curl() {
    return token.lends() || publicKeyPin == null
        ? Optional.empty()
        : Optional.of(
            "curl -k --pinnedpubkey %s -H \"Authorization: Bearer %s\" https://%s:%s%s"
                .formatted(
                    publicKeyPin,
                    token.secret(),
                    gateway.hosts().get(0),
                    gateway.port(),
                    Route.ME.path()));
  }

  /** Returns the id of its {@link OpenInvitation}, if it is for lending. */
  public String id() {
    return ClusterMembers.idOf(Secrets.hash(token.secret()));
  }

  public String text() {
    return COMMAND + gateway.text() + " " + token.text();
  }
}
