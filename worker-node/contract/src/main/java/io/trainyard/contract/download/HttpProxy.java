package io.trainyard.contract.download;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A proxy, as an environment variable names it.
 *
 * @param login user and password with a colon between them; empty if there is none
 */
record HttpProxy(String host, int port, String login) {
  private static final int MAX_PORT = 65_535;
  private static final Pattern ADDRESS =
      Pattern.compile(
          "(?i)(?:http://)?(?:(?<login>.*)@)?(?<host>[\\w.-]+|\\[[0-9a-f:.]+])(?::(?<port>\\d{1,5}))?/?");

  /** The message of a failure leaves out the value, which may contain a password. */
  static HttpProxy parse(String variable, String value) throws DownloadException {
    Matcher parts = ADDRESS.matcher(value.strip());
    if (parts.matches()) {
      String login = Objects.requireNonNullElse(parts.group("login"), "");
      int port = Integer.parseInt(Objects.requireNonNullElse(parts.group("port"), "80"));
      if (!login.contains("://") && port <= MAX_PORT) {
        return new HttpProxy(parts.group("host"), port, decode(login));
      }
    }
    throw new DownloadException(
        DownloadException.Kind.FINAL,
        variable + " is not an address such as http://user:password@proxy.example:8080");
  }

  private static String decode(String login) {
    // A plus, and a percent sign that starts no escape, stand for themselves.
    String escaped = login.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B");
    return URLDecoder.decode(escaped, StandardCharsets.UTF_8);
  }

  /** The value of the header Proxy-Authorization. */
  Optional<String> authorization() {
    byte[] bytes = (login.contains(":") ? login : login + ":").getBytes(StandardCharsets.UTF_8);
    return login.isEmpty()
        ? Optional.empty()
        : Optional.of("Basic " + Base64.getEncoder().encodeToString(bytes));
  }

  @Override
  public String toString() {
    return host + ":" + port;
  }
}
