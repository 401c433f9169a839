package io.trainyard.node.http.security;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.Optional;

/** Checks the access token. The error message contains a curl command that works. */
record TokenCheck(ServerAccessToken token, String headerFile) {

  static final String SCHEME = "Bearer ";

  private static final String SAFE_PATH = "/[A-Za-z0-9/_.-]*";

  /** Returns the token of a request; empty unless it has exactly one, of the Bearer scheme. */
  static Optional<String> bearerToken(HttpServerRequest request) {
    List<String> given = request.headers().getAll("Authorization");
    return given.size() == 1 && given.get(0).regionMatches(true, 0, SCHEME, 0, SCHEME.length())
        ? Optional.of(given.get(0).substring(SCHEME.length()))
        : Optional.empty();
  }

  /** Adds the header that a response with status 401 must have. */
  static void challenge(HttpServerRequest request) {
    request.response().putHeader("WWW-Authenticate", "Bearer realm=\"trainyard\"");
  }

  boolean accepts(HttpServerRequest request) {
    return bearerToken(request).filter(token::matches).isPresent();
  }

  TrainyardException refusal(HttpServerRequest request) {
    challenge(request);
    return new TrainyardException(
        ErrorCode.UNAUTHORIZED, "Send the access token: " + curlCommand(request));
  }

  /** People paste this into a shell, so it must contain no text that the client controls. */
  private String curlCommand(HttpServerRequest request) {
    String path = request.path().matches(SAFE_PATH) ? request.path() : "/api/v1/cluster";
    String method = request.method().name();
    String verb = method.matches("POST|DELETE|PATCH") ? "-X " + method + " " : "";
    return "curl " + verb + "-H @\"" + headerFile + "\" http://" + request.getHeader("Host") + path;
  }
}
