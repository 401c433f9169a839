package io.trainyard.client.http;

import io.trainyard.contract.api.Version;
import java.net.URI;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import okhttp3.Response;

/**
 * Keeps a client from working with a node of another version. A node refuses such a client by
 * itself, but releases up to 0.7.0 do not. So the client reads each response's version, and asks
 * for one before its first request that could change something. Thread-safe.
 */
final class VersionCheck {
  private final Set<URI> confirmed = ConcurrentHashMap.newKeySet();

  boolean needsProbe(Call call, URI node) {
    return !call.route().method().equals("GET") && !confirmed.contains(node);
  }

  /** Throws UPGRADE_NEEDED if the response comes from another version. */
  void verify(URI node, Response response) {
    String stated = response.header(Version.HEADER);
    // The error pages of proxies and gateways state no version, either.
    if (stated == null && !Refusal.hasType(response, "application/json")) {
      return;
    }
    Version version = Version.of(stated);
    if (!version.equals(Version.CURRENT)) {
      response.close();
    }
    Version.requireSame(Version.CURRENT, version);
    confirmed.add(node);
  }
}
