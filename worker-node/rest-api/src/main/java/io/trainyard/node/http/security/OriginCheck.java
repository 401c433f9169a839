package io.trainyard.node.http.security;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.vertx.core.http.HttpServerRequest;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Rejects requests from pages of other sites, even GETs, because some of them change data. */
record OriginCheck(HostCheck hosts) {
  private static final Set<String> OWN_SITE = Set.of("same-origin", "none");

  void check(HttpServerRequest request) {
    for (String origin : request.headers().getAll("Origin")) {
      if (!isThisNode(origin, request)) {
        throw refused();
      }
    }
    @Nullable String site = request.getHeader("Sec-Fetch-Site");
    if (site != null && !OWN_SITE.contains(site) && !followsLinkToDocs(request)) {
      throw refused();
    }
  }

  /** The Host header was checked before, so a page from there is a page of this node. */
  private boolean isThisNode(String origin, HttpServerRequest request) {
    String authority = origin.replaceFirst("^https?://", "");
    return !authority.equals(origin)
        && (authority.equalsIgnoreCase(request.getHeader("Host"))
            || hosts.isThisNode(authority, request.localAddress().port()));
  }

  /** Links from other sites to the documentation are harmless. */
  private static boolean followsLinkToDocs(HttpServerRequest request) {
    return "/docs".equals(request.path())
        && "navigate".equals(request.getHeader("Sec-Fetch-Mode"))
        && "document".equals(request.getHeader("Sec-Fetch-Dest"));
  }

  private static TrainyardException refused() {
    return new TrainyardException(
        ErrorCode.FORBIDDEN_ORIGIN, "Only web pages of this node may send requests to it.");
  }
}
