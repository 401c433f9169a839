package io.trainyard.cli.cluster;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.codec.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the health of a cluster from its master, which needs no token for that. */
final class MasterHealthClient {
  private static final Logger LOG = LoggerFactory.getLogger(MasterHealthClient.class);

  /** This is longer than a master needs to answer while a service hangs. */
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private MasterHealthClient() {}

  /** Returns empty if the master does not answer. */
  static Optional<Health> fetch(URI master) {
    HttpRequest request =
        HttpRequest.newBuilder(master.resolve(Route.HEALTH.path())).timeout(TIMEOUT).build();
    try {
      HttpResponse<byte[]> answer =
          HttpClient.newBuilder()
              .connectTimeout(TIMEOUT)
              .build()
              .send(request, BodyHandlers.ofByteArray());
      return Optional.of(Json.read(answer.body(), Health.class));
    } catch (IOException e) {
      LOG.atDebug()
          .setCause(e)
          .addKeyValue("master", master)
          .log("master does not report its health");
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  /** The unhealthy dependencies; empty if the cluster is UP. */
  static List<String> describe(Health health) {
    return describe(health.status(), health.dependencies());
  }

  static List<String> describe(Health.State state, List<Health.Dependency> checks) {
    if (state == Health.State.UP) {
      return List.of();
    }
    List<String> lines = new ArrayList<>(List.of("The cluster is " + state + ":"));
    checks.stream()
        .filter(dependency -> dependency.why() != null)
        .forEach(d -> lines.add("  " + d.name() + ": " + d.why()));
    return lines;
  }
}
