package io.trainyard.node.http.security;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.node.config.Exposure;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Checks the Host header against the names of this node. This stops web pages whose own host name
 * resolves to a loopback address (DNS rebinding). Loopback names are safe with any port, which may
 * be forwarded to this node.
 */
final class HostCheck {
  private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "[::1]");
  private static final String PORT_80 = ":80";

  private final Exposure exposure;
  private final String boundHost;
  private final List<String> allowedHosts;

  HostCheck(String bound, Exposure exposure, List<String> configured) {
    this.boundHost = bound.toLowerCase(Locale.ROOT);
    this.exposure = exposure;
    this.allowedHosts =
        configured.stream().map(name -> name.strip().toLowerCase(Locale.ROOT)).toList();
  }

  void check(HttpServerRequest request) {
    List<String> hosts = request.headers().getAll("Host");
    if (hosts.size() != 1
        || !(LOOPBACK.contains(nameOf(hosts.get(0)))
            || isThisNode(hosts.get(0), request.localAddress().port()))) {
      throw new TrainyardException(
          ErrorCode.MISDIRECTED_HOST,
          "Address this node as localhost or by a name in trainyard.http.allowed-hosts.");
    }
  }

  /** Returns whether {@code host} or {@code host:port} is an address of this node. */
  boolean isThisNode(String authority, int ourPort) {
    String given = authority.toLowerCase(Locale.ROOT);
    String name = nameOf(authority);
    boolean portIsOurs =
        given.equals(name + ":" + ourPort) || (ourPort == 80 && given.equals(name));
    if (LOOPBACK.contains(name) || name.equals(boundHost)) {
      // A container does not know the port at which it is published.
      return portIsOurs || exposure == Exposure.CONTAINER;
    }
    return allowedHosts.contains(given)
        || (allowedHosts.contains(name) && portIsOurs)
        || allowedHosts.contains(given + PORT_80);
  }

  private static String nameOf(String authority) {
    return authority.toLowerCase(Locale.ROOT).replaceFirst(":\\d{1,5}$", "");
  }
}
