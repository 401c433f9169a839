package io.trainyard.node.http.route;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.token.TokenRequest;
import io.trainyard.node.http.RequestExecutor;
import io.trainyard.node.http.RouteHandlers;
import io.trainyard.node.http.RouteRequest;
import io.trainyard.node.http.RouteResponse;
import io.trainyard.node.service.Tokens;

public record TokenRoutes(Tokens tokens) {

  public void addTo(RouteHandlers handlers, RequestExecutor executor) {
    handlers
        .onExecutor(Route.TOKENS, executor, request -> tokens.list())
        .onExecutor(Route.TOKEN_CREATE, executor, this::create)
        .onExecutor(Route.TOKEN_REVOKE, executor, this::revoke);
  }

  private RouteResponse create(RouteRequest request) {
    return RouteResponse.created(tokens.create(request.json(TokenRequest.class)));
  }

  private RouteResponse revoke(RouteRequest request) {
    tokens.revoke(request.pathParameter("token"));
    return RouteResponse.noContent();
  }
}
