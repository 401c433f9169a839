package io.trainyard.localcluster.home;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;

/**
 * The secret that clients need for every route except the public ones: 256 random bits. It never
 * appears in logs.
 *
 * @param secret as sent after {@code Bearer}
 */
public record LocalAccessToken(String secret) {
  static final String FILE = "token";
  static final String HEADER_FILE = "auth-header";
  private static final int BYTES = 32;

  /**
   * Reads the token of a home folder. If there is none, creates one in a file that only its owner
   * can read.
   */
  static LocalAccessToken in(Path folder) throws IOException {
    Path file = folder.resolve(FILE);
    if (!Files.exists(file)) {
      PrivateFile.write(file, random().secret + "\n");
    }
    LocalAccessToken token = new LocalAccessToken(Files.readString(file, US_ASCII).strip());
    Path header = folder.resolve(HEADER_FILE);
    String line = "Authorization: " + token.bearer() + "\n";
    if (!Files.exists(header) || !Files.readString(header, US_ASCII).equals(line)) {
      PrivateFile.write(header, line);
    }
    return token;
  }

  static LocalAccessToken random() {
    return new LocalAccessToken(Secrets.random(BYTES));
  }

  /** The value of the {@code Authorization} header. */
  public String bearer() {
    return "Bearer " + secret;
  }

  /** Compares in constant time. */
  public boolean isBearer(String authorization) {
    return MessageDigest.isEqual(authorization.getBytes(US_ASCII), bearer().getBytes(US_ASCII));
  }

  @Override
  public String toString() {
    return "AccessToken[secret]";
  }
}
