package io.trainyard.node.http.security;

import io.trainyard.contract.api.Route;
import io.trainyard.node.config.NodeConfig;
import io.trainyard.node.service.Tokens;
import io.trainyard.node.team.Caller;
import io.trainyard.node.team.People;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Checks the host name, origin and access token of every request before its route. All paths need
 * the token except those that are known to be open, even paths without a route. Event loop only.
 */
public final class AccessFilter implements Handler<RoutingContext> {
  private static final Set<String> OPEN =
      Arrays.stream(Route.values())
          .filter(route -> route.access() == Route.Access.OPEN)
          .map(Route::path)
          .collect(Collectors.toUnmodifiableSet());

  private static final Set<HttpMethod> READING = Set.of(HttpMethod.GET, HttpMethod.HEAD);

  private static final String LABEL = "label of the token";

  private static final String CALLER = "caller";
  private static final String UNCHECKED = "token that only a master can check";

  /** The connections that the gateway passes on from other computers. */
  private final Set<HttpConnection> remote = Collections.newSetFromMap(new WeakHashMap<>());

  private final PersonCheck people;
  private final HostCheck hosts;
  private final OriginCheck origins;
  private final @Nullable TokenCheck tokens;
  private final PredictTokenCheck predictTokens;

  /**
   * @param token the token that clients must send; null if the node requires none
   * @param predictTokens null on a worker
   * @param people null on a worker
   */
  public AccessFilter(
      NodeConfig config,
      @Nullable ServerAccessToken token,
      @Nullable Tokens predictTokens,
      @Nullable People people) {
    this.people = new PersonCheck(people);
    this.predictTokens = new PredictTokenCheck(predictTokens);
    List<String> configured = config.http().allowedHosts().orElse(List.of());
    this.hosts = new HostCheck(config.http().host(), config.http().exposure(), configured);
    this.origins = new OriginCheck(hosts);
    this.tokens = token == null ? null : new TokenCheck(token, curlHeaderFileHint(config));
  }

  /** Returns the file with the Authorization header for curl, in the user's Trainyard folder. */
  public static Path curlHeaderFile(NodeConfig config) {
    return config.home().resolve("auth-header");
  }

  /** The header file for a curl command; below the home directory, it starts with {@code $HOME}. */
  private static String curlHeaderFileHint(NodeConfig config) {
    Path file = curlHeaderFile(config);
    Path userHome = Path.of(System.getProperty("user.home"));
    return config
        .http()
        .curlHeaderFile()
        .orElseGet(() ->
            file.startsWith(userHome) ? "$HOME/" + userHome.relativize(file) : file.toString());
  }

  @Override
  public void handle(RoutingContext context) {
    HttpServerRequest request = context.request();
    if (request.headers().contains(Route.GATEWAY_HEADER)) {
      remote.add(request.connection());
    }
    if (remote.contains(request.connection())) {
      // The host's token does not count here, because computers that were removed may know it.
      origins.check(request);
      context.put(CALLER, people.check(request).orElseThrow(() -> PersonCheck.refused(request)));
    } else {
      hosts.check(request);
      origins.check(request);
      if (!isOpen(context)) {
        checkToken(context);
      }
    }
    context.next();
  }

  /** A master that requires no token still checks the other kinds, since workers rely on that. */
  private void checkToken(RoutingContext context) {
    HttpServerRequest request = context.request();
    if (tokens != null && tokens.accepts(request)) {
      context.put(CALLER, Caller.HOST);
    } else if (PredictTokenCheck.appliesTo(request)) {
      predictTokens.check(context).ifPresent(label -> context.put(LABEL, label));
      context.put(CALLER, Caller.PROGRAM);
    } else if (PersonCheck.secretOf(request).isPresent()) {
      people
          .check(request)
          .ifPresentOrElse(
              caller -> context.put(CALLER, caller), () -> context.put(UNCHECKED, true));
    } else if (tokens != null) {
      throw tokens.refusal(request);
    } else {
      context.put(CALLER, Caller.HOST);
    }
  }

  /** Returns empty for an open route. */
  static Optional<Caller> caller(RoutingContext context) {
    return Optional.ofNullable(context.get(CALLER));
  }

  /** Returns whether a worker has got a person's token, and so must not answer itself. */
  public static boolean needsMaster(RoutingContext context) {
    return context.get(UNCHECKED, false);
  }

  public static Optional<String> boundLabel(RoutingContext context) {
    return Optional.ofNullable(context.get(LABEL));
  }

  private static boolean isOpen(RoutingContext context) {
    String path = context.normalizedPath();
    boolean open = OPEN.contains(path) || path.equals("/") || path.startsWith("/docs/");
    return open && READING.contains(context.request().method());
  }
}
