package io.trainyard.localcluster.sharing;

import io.trainyard.contract.team.Person;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Admits a computer or a person to a cluster, and lets them recognise the cluster.
 *
 * @param secret proves that a lending computer was invited, or is the token of a person
 * @param fingerprint the fingerprint of the cluster's certificate
 */
public record JoinToken(String secret, String fingerprint) {
  private static final int PART = 22;
  private static final Pattern TEXT =
      Pattern.compile("([\\w-]{22}|" + Person.TOKEN_PREFIX + "[\\w-]{43})([\\w-]{22})");

  /** Accepts blanks and line breaks, which copying can add. */
  public static JoinToken parse(String text) {
    Matcher token = TEXT.matcher(text.replaceAll("\\s", ""));
    // A person's token that is cut off must not pass for one of a computer.
    if (!token.matches()
        || (token.group(1).length() == PART && token.group(1).startsWith(Person.TOKEN_PREFIX))) {
      throw new JoinException(
          JoinException.Obstacle.INCOMPLETE,
          "The token is not complete; copy the whole line that `trainyard up --share` printed.");
    }
    return new JoinToken(token.group(1), token.group(2));
  }

  /** Returns whether the computer that joins with it lends its cores. */
  public boolean lends() {
    return secret.length() == PART;
  }

  public static boolean isToken(String word) {
    return TEXT.matcher(word).matches();
  }

  public String text() {
    return secret + fingerprint;
  }

  @Override
  public String toString() {
    return "JoinToken[secret]";
  }
}
