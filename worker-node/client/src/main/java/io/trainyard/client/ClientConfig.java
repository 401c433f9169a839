package io.trainyard.client;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The addresses and the access token of a cluster.
 *
 * @param addresses base URLs of its nodes, a master first; the client tries the next one if a node
 *     cannot be reached
 * @param token the access token; empty if the cluster requires none
 * @param connectTimeout time limit for connecting to a node
 * @param callTimeout time limit for the answer to an ordinary request; long ones have their own
 * @param fingerprint of the only certificate to trust, from an invitation; null to trust the
 *     authorities that Java knows
 */
public record ClientConfig(
    List<URI> addresses,
    String token,
    Duration connectTimeout,
    Duration callTimeout,
    @Nullable String fingerprint) {
  private static final Duration CONNECT = Duration.ofSeconds(3);
  private static final Duration CALL = Duration.ofSeconds(15);

  public ClientConfig {
    if (addresses.isEmpty()) {
      throw new IllegalArgumentException("A client needs the address of at least one node.");
    }
    addresses = List.copyOf(addresses);
    addresses.forEach(ClientConfig::check);
  }

  /** Creates a configuration for the gateway of a shared cluster, at addresses with https. */
  public static ClientConfig pinned(List<URI> addresses, String token, String fingerprint) {
    if (!addresses.stream().allMatch(address -> "https".equals(address.getScheme()))) {
      throw new IllegalArgumentException("A pinned certificate needs addresses with https.");
    }
    return new ClientConfig(addresses, token, CONNECT, CALL, fingerprint);
  }

  /** Creates a configuration with the default time limits. */
  public static ClientConfig of(List<URI> addresses, String token) {
    return new ClientConfig(addresses, token, CONNECT, CALL, null);
  }

  private static void check(URI address) {
    String scheme = address.getScheme();
    if (address.getHost() == null || !("http".equals(scheme) || "https".equals(scheme))) {
      throw new IllegalArgumentException(
          "\"" + address + "\" is not the address of a node, such as http://127.0.0.1:5000.");
    }
  }

  @Override
  public String toString() {
    return "ClientConfig[addresses=" + addresses + ", token=secret]";
  }
}
