package io.trainyard.localcluster.home;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.trainyard.contract.team.Person;
import io.trainyard.system.tls.Fingerprint;
import java.security.SecureRandom;
import java.util.Base64;

/** Creates and hashes secrets of 128 bits, as texts of 22 characters. */
public final class Secrets {
  private static final int BYTES = 16;
  private static final SecureRandom RANDOM = new SecureRandom();

  private Secrets() {}

  /**
   * None begins with a dash, which Kafka and {@code trainyard join} up to 0.4.0 take for an option.
   */
  public static String random() {
    String secret = random(BYTES);
    return secret.startsWith("-") || secret.startsWith(Person.TOKEN_PREFIX) ? random() : secret;
  }

  static String random(int length) {
    byte[] bytes = new byte[length];
    RANDOM.nextBytes(bytes);
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  public static String hash(String secret) {
    return Fingerprint.of(secret.getBytes(UTF_8));
  }
}
