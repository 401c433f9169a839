package io.trainyard.node.http.route;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.team.Denial;
import io.trainyard.contract.team.Person;
import io.trainyard.contract.team.PersonList;
import io.trainyard.contract.team.PersonRequest;
import io.trainyard.contract.token.TokenRequest;
import io.trainyard.node.http.RequestExecutor;
import io.trainyard.node.http.RouteHandlers;
import io.trainyard.node.http.RouteRequest;
import io.trainyard.node.http.RouteResponse;
import io.trainyard.node.http.security.TeamGuard;
import io.trainyard.node.service.Tokens;
import io.trainyard.node.team.StorageLimit;

/** Routes for the people of a shared cluster, and for predict tokens. */
public record PeopleRoutes(StorageLimit storage, Tokens tokens) {
  public void addTo(RouteHandlers handlers, RequestExecutor calls) {
    handlers
        // The gateway asks this for each connection, so it must not wait behind other calls.
        .onEventLoop(
            Route.ME,
            routing ->
                RouteHandlers.send(
                    routing, RouteResponse.ok(TeamGuard.admission(routing).caller().person())))
        .onExecutor(Route.MY_RIGHTS, calls, request -> request.admission().caller().rights())
        .onExecutor(Route.PEOPLE, calls, this::list)
        .onExecutor(Route.PERSON_SET, calls, this::set)
        .withoutContent(
            Route.PERSON_REMOVE,
            calls,
            request -> storage.people().remove(request.pathParameter("person")))
        .onExecutor(Route.PERSON_TOKEN_CREATE, calls, this::createToken)
        .onExecutor(Route.TOKENS, calls, request -> tokens.list())
        .onExecutor(
            Route.TOKEN_CREATE,
            calls,
            request -> RouteResponse.created(tokens.create(request.json(TokenRequest.class))))
        .withoutContent(
            Route.TOKEN_REVOKE, calls, request -> tokens.revoke(request.pathParameter("token")));
  }

  private PersonList list(RouteRequest request) {
    return new PersonList(
        request.booleanParameter("storage") ? storage.usage() : storage.people().list());
  }

  private Person set(RouteRequest request) {
    return storage
        .people()
        .set(
            request.pathParameter("person"),
            request.json(PersonRequest.class, new PersonRequest(null, null)));
  }

  /**
   * A computer's token reveals the passwords of the services, so only a caller that already has
   * such a token may create one.
   */
  private RouteResponse createToken(RouteRequest request) {
    String computer = request.queryParameter("computer").map(Words::printable).orElse(null);
    if (computer != null && !request.admission().caller().lends()) {
      throw Denial.NEEDS_LENDING.of(ErrorCode.FORBIDDEN);
    }
    return RouteResponse.created(
        storage.people().createToken(request.pathParameter("person"), computer));
  }
}
