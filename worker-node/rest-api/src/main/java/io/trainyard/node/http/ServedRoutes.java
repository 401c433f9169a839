package io.trainyard.node.http;

import io.trainyard.contract.api.Route;
import io.trainyard.node.config.Role;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/** The routes that a role serves, either itself or by forwarding them to a master. Immutable. */
public record ServedRoutes(Role role) {

  public List<Route> routes() {
    return Arrays.stream(Route.values()).filter(this::serves).toList();
  }

  public boolean forwards(Route route) {
    return role == Role.WORKER && route.answers() == Route.Answers.MASTER;
  }

  private boolean serves(Route route) {
    return role == Role.WORKER || route.answers() != Route.Answers.WORKER;
  }

  List<String> methodsOf(String path) {
    return routes().stream()
        .filter(route -> matches(route, path))
        .flatMap(route -> methodsOf(route).stream())
        .distinct()
        .toList();
  }

  /** Returns the HTTP methods of a route: HEAD works wherever GET does. */
  static List<String> methodsOf(Route route) {
    return route.method().equals("GET") ? List.of("GET", "HEAD") : List.of(route.method());
  }

  static String routerPattern(Route route) {
    return route.path().replaceAll("\\{([^}]*)}", ":$1");
  }

  private static boolean matches(Route route, String path) {
    String regex = Pattern.quote(route.path()).replaceAll("\\{[^}]*}", "\\\\E[^/]+\\\\Q");
    return path.matches(regex + "/?");
  }
}
