package io.trainyard.node.http.security;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.node.service.Tokens;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Lets a predict token reach the routes that predict, and no other path. Event loop only.
 *
 * @param tokens null on a worker, which forwards these routes to a master that checks the token
 */
record PredictTokenCheck(@Nullable Tokens tokens) {

  /** The routes for similar pictures, test items and assessments are excluded: they show data. */
  private static final List<Route> ALLOWED =
      List.of(Route.MODEL_PREDICT, Route.MODEL_PREDICTIONS, Route.MODEL_INPUTS);

  private static final Pattern MODEL = Pattern.compile("/api/v1/models/([^/]+)/");

  /** Returns whether the request has one token, which looks like a predict token. */
  static boolean appliesTo(HttpServerRequest request) {
    return TokenCheck.bearerToken(request)
        .filter(token -> token.startsWith(Tokens.PREFIX))
        .isPresent();
  }

  /** Returns the model label to which the token is bound, or throws UNAUTHORIZED. */
  Optional<String> check(RoutingContext routing) {
    String model =
        model(routing)
            .orElseThrow(() ->
                refused(
                    routing,
                    "A predict token allows only predict, predictions and inputs below /api/v1/models/MODEL."));
    if (tokens == null) {
      return Optional.empty();
    }
    String secret = TokenCheck.bearerToken(routing.request()).orElseThrow();
    String label =
        tokens
            .withSecret(secret)
            .orElseThrow(() -> refused(routing, "This predict token is unknown or was revoked."))
            .label();
    if (label != null && !label.equals(model)) {
      throw refused(
          routing,
          "This token allows only the model with the label %s: use /api/v1/models/%s."
              .formatted(label, label));
    }
    return Optional.ofNullable(label);
  }

  /** Returns the model in the path; empty unless the request is for an allowed route. */
  private static Optional<String> model(RoutingContext routing) {
    String path = routing.normalizedPath();
    String method = routing.request().method().name().replace("HEAD", "GET");
    Matcher start = MODEL.matcher(path);
    if (!start.lookingAt()) {
      return Optional.empty();
    }
    String template = "/api/v1/models/{model}/" + path.substring(start.end());
    return ALLOWED.stream()
            .anyMatch(route -> route.method().equals(method) && route.path().equals(template))
        ? Optional.of(start.group(1))
        : Optional.empty();
  }

  private static TrainyardException refused(RoutingContext routing, String sentence) {
    TokenCheck.challenge(routing.request());
    return new TrainyardException(ErrorCode.UNAUTHORIZED, sentence);
  }
}
