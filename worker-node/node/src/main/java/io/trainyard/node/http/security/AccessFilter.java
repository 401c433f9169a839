package io.trainyard.node.http.security;

import io.trainyard.contract.api.Route;
import io.trainyard.node.config.NodeConfig;
import io.trainyard.node.service.Tokens;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.RoutingContext;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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

  private final HostCheck hosts;
  private final OriginCheck origins;
  private final @Nullable TokenCheck tokens;
  private final PredictTokenCheck predictTokens;

  /**
   * @param token the token that clients must send; null if the node requires none
   * @param predictTokens null on a worker
   */
  public AccessFilter(
      NodeConfig config, @Nullable ServerAccessToken token, @Nullable Tokens predictTokens) {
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
        .orElseGet(
            () ->
                file.startsWith(userHome) ? "$HOME/" + userHome.relativize(file) : file.toString());
  }

  @Override
  public void handle(RoutingContext context) {
    hosts.check(context.request());
    origins.check(context.request());
    if (!isOpen(context)) {
      checkToken(context);
    }
    context.next();
  }

  /** A master that requires no token still checks predict tokens, since workers rely on that. */
  private void checkToken(RoutingContext context) {
    if (tokens != null && tokens.accepts(context.request())) {
      return;
    }
    if (PredictTokenCheck.appliesTo(context.request())) {
      predictTokens.check(context).ifPresent(label -> context.put(LABEL, label));
    } else if (tokens != null) {
      throw tokens.refusal(context.request());
    }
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
