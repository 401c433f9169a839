package io.trainyard.node.http.openapi;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.error.ErrorCode;

/** The documentation of the routes for predict tokens. */
final class TokenDocs {
  private static final String TOKENS = "Tokens";
  private static final int CREATED = 201;
  private static final int NO_CONTENT = 204;

  private TokenDocs() {}

  static RouteDoc of(Route route) {
    return switch (route) {
      case TOKENS ->
          RouteDoc.of(
                  TOKENS,
                  "List the predict tokens",
                  "Lists the tokens that are not revoked, without their secrets.")
              .withErrors(ErrorCode.CASSANDRA_UNAVAILABLE);
      case TOKEN_CREATE ->
          RouteDoc.of(
                  TOKENS,
                  "Create a predict token",
                  "Creates a token that allows only `predict`, `predictions` and `inputs` of models. With `label`, `{model}` must be this model label. Only this answer has the `secret`.")
              .withStatus(CREATED)
              .withErrors(ErrorCode.NAME_TAKEN, ErrorCode.CASSANDRA_UNAVAILABLE);
      case TOKEN_REVOKE ->
          RouteDoc.of(
                  TOKENS,
                  "Revoke a predict token",
                  "Revokes the token with this id or name for good.")
              .withStatus(NO_CONTENT)
              .withErrors(ErrorCode.TOKEN_NOT_FOUND, ErrorCode.CASSANDRA_UNAVAILABLE);
      default -> throw new IllegalArgumentException("no route of tokens: " + route);
    };
  }
}
