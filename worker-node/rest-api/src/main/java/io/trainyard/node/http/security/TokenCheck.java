package io.trainyard.node.http.security;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;

/** Checks the access token. The error message contains a curl command that works. */
record TokenCheck(ServerAccessToken token, String headerFile) {
  static final String CHALLENGE = "Bearer realm=\"trainyard\"";

  private static final String SAFE_PATH = "/[A-Za-z0-9/_.-]*";

  boolean accepts(HttpServerRequest request) {
    List<String> given = request.headers().getAll("Authorization");
    return given.size() == 1 && token.matches(given.get(0));
  }

  TrainyardException refusal(HttpServerRequest request) {
    request.response().putHeader("WWW-Authenticate", CHALLENGE);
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
