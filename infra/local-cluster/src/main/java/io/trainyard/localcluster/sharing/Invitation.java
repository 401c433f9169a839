package io.trainyard.localcluster.sharing;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Lets one computer join. As text, it is the command for that, which the window also takes. */
public record Invitation(GatewayAddress gateway, JoinToken token) {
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
    return new Invitation(GatewayAddress.parse(parts.group(1)), token);
  }

  public String text() {
    return COMMAND + gateway.text() + " " + token.text();
  }
}
