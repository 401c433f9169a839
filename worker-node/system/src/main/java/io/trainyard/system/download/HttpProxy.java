package io.trainyard.system.download;

import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import okhttp3.Authenticator;
import okhttp3.Credentials;
import okhttp3.Request;
import okhttp3.Route;
import org.jspecify.annotations.Nullable;

/**
 * A proxy, as an environment variable names it.
 *
 * @param login user and password with a colon between them; empty if there is none
 */
record HttpProxy(String host, int port, String login) implements Authenticator {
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

  Proxy asProxy() {
    return new Proxy(Proxy.Type.HTTP, InetSocketAddress.createUnresolved(host, port));
  }

  void addLogin(Request.Builder request) {
    if (!login.isEmpty()) {
      String[] parts = login.split(":", 2);
      String password = parts.length > 1 ? parts[1] : "";
      request.header(
          "Proxy-Authorization", Credentials.basic(parts[0], password, StandardCharsets.UTF_8));
    }
  }

  /** OkHttp calls this before it asks for a tunnel, and again if the proxy refuses the login. */
  @Override
  public Request authenticate(@Nullable Route route, okhttp3.Response response)
      throws DownloadException {
    if (!"OkHttp-Preemptive".equals(response.header("Proxy-Authenticate"))) {
      throw new DownloadException(
          DownloadException.Kind.FINAL, "the proxy needs a correct user and password");
    }
    Request.Builder tunnel = response.request().newBuilder();
    addLogin(tunnel);
    return tunnel.build();
  }

  @Override
  public String toString() {
    return host + ":" + port;
  }
}
