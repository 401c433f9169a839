package io.trainyard.localcluster.sharing;

import java.util.regex.Pattern;

/**
 * Admits one computer to a cluster, and lets it recognise the cluster.
 *
 * @param secret proves that the computer was invited
 * @param fingerprint the fingerprint of the cluster's certificate
 */
public record JoinToken(String secret, String fingerprint) {
  private static final int PART = 22;
  private static final Pattern TEXT = Pattern.compile("[\\w-]{" + 2 * PART + "}");

  /** Accepts blanks and line breaks, which copying can add. */
  public static JoinToken parse(String text) {
    String token = text.replaceAll("\\s", "");
    if (!TEXT.matcher(token).matches()) {
      throw new JoinException(
          JoinException.Obstacle.INCOMPLETE,
          "The token is not complete; copy the whole line that `trainyard up --share` printed.");
    }
    return new JoinToken(token.substring(0, PART), token.substring(PART));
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
