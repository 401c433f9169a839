package io.trainyard.localcluster.sharing;

import com.sun.net.httpserver.HttpExchange;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.cluster.WorkerList;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.team.Person;
import io.trainyard.contract.team.PersonList;
import io.trainyard.contract.team.PersonToken;
import io.trainyard.contract.team.Role;
import io.trainyard.localcluster.StubServer;
import io.trainyard.localcluster.home.Secrets;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Keeps people and tokens like a master. Its other paths send the request's body back. */
final class FakeMaster implements AutoCloseable {
  private final StubServer server = new StubServer();
  private final Set<Integer> markedPorts = ConcurrentHashMap.newKeySet();
  final Set<String> people = ConcurrentHashMap.newKeySet();

  /** The person of each token. */
  final Map<PersonToken, String> tokens = new ConcurrentHashMap<>();

  final AtomicInteger echoed = new AtomicInteger();
  volatile boolean ready = true;
  volatile Instant now = Instant.EPOCH;

  FakeMaster() {
    server.on("/", this::answer);
  }

  String address() {
    return server.address().getAuthority();
  }

  private void answer(HttpExchange exchange) throws IOException {
    int port = exchange.getRemoteAddress().getPort();
    String bearer = exchange.getRequestHeaders().getFirst("Authorization");
    Optional<String> person =
        tokens.entrySet().stream()
            .filter(token -> ("Bearer " + token.getKey().secret()).equals(bearer))
            .map(Map.Entry::getValue)
            .findFirst();
    if (exchange.getRequestHeaders().containsKey(Route.GATEWAY_HEADER)) {
      markedPorts.add(port);
    }
    if (!ready) {
      refuse(exchange, ErrorCode.NOT_READY);
    } else if (!markedPorts.contains(port) && "Bearer token".equals(bearer)) {
      answerHost(exchange);
    } else if (person.isEmpty()) {
      refuse(exchange, ErrorCode.UNAUTHORIZED);
    } else if (exchange.getRequestURI().getPath().equals(Route.ME.path())) {
      StubServer.json(exchange, 200, person(person.get()));
    } else {
      echo(exchange);
    }
  }

  private void answerHost(HttpExchange exchange) throws IOException {
    String[] path = exchange.getRequestURI().getPath().split("/", -1);
    if (path[3].equals("workers")) {
      StubServer.json(exchange, 200, new WorkerList(List.of()));
      return;
    }
    switch (exchange.getRequestMethod()) {
      case "GET" ->
          StubServer.json(
              exchange, 200, new PersonList(people.stream().map(this::person).toList()));
      case "PUT" -> {
        people.add(path[4]);
        StubServer.json(exchange, 200, person(path[4]));
      }
      case "POST" -> StubServer.json(exchange, 201, createToken(path[4]));
      default -> {
        if (tokens.keySet().removeIf(token -> token.id().equals(path[4]))) {
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        } else {
          refuse(exchange, ErrorCode.TOKEN_NOT_FOUND);
        }
      }
    }
  }

  PersonToken createToken(String person) {
    String id = Secrets.random();
    PersonToken token = new PersonToken(id, null, now, Person.TOKEN_PREFIX + id + "x".repeat(21));
    people.add(person);
    tokens.put(token, person);
    return token;
  }

  private Person person(String name) {
    List<PersonToken> own =
        tokens.keySet().stream().filter(token -> name.equals(tokens.get(token))).toList();
    return new Person(name, Role.MEMBER, null, null, own);
  }

  /** The head goes first, so that an answer stays open as long as its request. */
  private void echo(HttpExchange exchange) throws IOException {
    echoed.incrementAndGet();
    try (exchange) {
      exchange.sendResponseHeaders(200, 0);
      exchange.getResponseBody().flush();
      exchange.getResponseBody().write(exchange.getRequestBody().readAllBytes());
    }
  }

  private static void refuse(HttpExchange exchange, ErrorCode code) throws IOException {
    StubServer.json(exchange, code.status(), Problem.of(code, "The master says no."));
  }

  @Override
  public void close() {
    server.close();
  }
}
