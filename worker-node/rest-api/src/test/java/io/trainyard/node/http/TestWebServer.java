package io.trainyard.node.http;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.Problem;
import io.trainyard.node.config.ConfigLoader;
import io.trainyard.node.config.NodeConfig;
import io.trainyard.node.config.NodeFlags;
import io.trainyard.node.config.Role;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.team.MemoryTokenStore;
import io.trainyard.node.team.People;
import io.trainyard.node.team.Permissions;
import io.trainyard.node.team.StorageLimit;
import io.trainyard.node.team.TokenRows;
import io.trainyard.node.team.TokenService;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.TestInfo;

/** A node's web server with fake services on a free port, and a client with its access token. */
final class TestWebServer implements AutoCloseable {
  /** The tag of a test that needs short timeouts, because it waits for one. */
  static final String AWAITS_TIMEOUT = "awaits-timeout";

  /** The tag of a test whose client falls silent after its headers, and waits for the end. */
  static final String FALLS_SILENT = "falls-silent";

  /** Small capacities, and timeouts that a busy computer does not reach. */
  private static final HttpLimits SMALL =
      new HttpLimits(
          Duration.ofMinutes(3),
          Duration.ofMinutes(3),
          Duration.ofMinutes(3),
          1_000_000,
          100,
          Duration.ofMillis(200),
          Duration.ofMinutes(3),
          100);

  private static final HttpLimits QUICK =
      new HttpLimits(
          Duration.ofSeconds(2),
          Duration.ofSeconds(3),
          Duration.ofSeconds(1),
          1_000_000,
          100,
          Duration.ofMillis(200),
          Duration.ofSeconds(2),
          100);

  /** Only the timeouts that such a test wants to expire are short. */
  static final HttpLimits IMPATIENT =
      new HttpLimits(
          Duration.ofMinutes(3),
          Duration.ofMillis(500),
          Duration.ofMillis(100),
          1_000_000,
          100,
          Duration.ofMillis(200),
          Duration.ofMinutes(3),
          100);

  final FakeBackend fakeBackend = new FakeBackend();
  private final TokenRows rows = new TokenRows(new MemoryTokenStore(), Clock.systemUTC());
  final TokenService tokens = new TokenService(rows);
  final People people = new People(rows);
  final FakeStreams streams = new FakeStreams();
  final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  final HttpClient client = HttpClient.newHttpClient();
  final Path home;
  final WebServer server;
  final String authorization;

  TestWebServer(Path home, Role role, String... settings) {
    this(home, role, HttpLimits.DEFAULTS, settings);
  }

  TestWebServer(Path home, Role role, HttpLimits httpLimits, String... settings) {
    this.home = home;
    rows.refresh();
    NodeConfig config = config(home, role, settings);
    server = WebServer.start(config, "1.2.3", services(role), registry, httpLimits);
    authorization = readHeader(home);
  }

  static HttpLimits limitsOf(TestInfo test) {
    if (test.getTags().contains(FALLS_SILENT)) {
      return IMPATIENT;
    }
    return test.getTags().contains(AWAITS_TIMEOUT) ? QUICK : SMALL;
  }

  private static NodeConfig config(Path home, Role role, String... settings) {
    List<String> arguments = new ArrayList<>(List.of("--role", role.label()));
    arguments.add("--set=trainyard.http.port=0");
    arguments.add("--set=trainyard.home=" + home);
    for (String setting : settings) {
      arguments.add("--set=" + setting);
    }
    return new ConfigLoader().load(NodeFlags.parse(arguments.toArray(String[]::new)), Map.of());
  }

  private NodeServices services(Role role) {
    FakeClusterServices.FakeHealth health = new FakeClusterServices.FakeHealth(fakeBackend);
    FakeClusterServices.FakeKafka kafka = new FakeClusterServices.FakeKafka(fakeBackend);
    return role == Role.WORKER
        ? new NodeServices.WorkerServices(
            health,
            kafka,
            streams,
            () -> fakeBackend.answer("status", Route.STATUS, WorkerView.class))
        : new NodeServices.MasterServices(
            health,
            kafka,
            streams,
            new FakeRuns(fakeBackend),
            new FakeSearches(fakeBackend),
            new FakeDatasets(fakeBackend),
            new FakeUploads(fakeBackend),
            new FakeModels(fakeBackend),
            new FakeModels(fakeBackend),
            new FakeModels(fakeBackend),
            new FakeEncoders(fakeBackend),
            new FakeClusterServices.FakeWorkers(fakeBackend),
            new FakeClusterServices.FakeAudits(fakeBackend),
            new FakeClusterServices.FakeRecovery(fakeBackend),
            new FakeTransfers(fakeBackend),
            tokens,
            new Permissions(
                new StorageLimit(
                    people, List::of, () -> RunRegistry.EMPTY, (code, person, subject) -> {}),
                new FakeDatasets(fakeBackend),
                new FakeUploads(fakeBackend)),
            new FakeClusterServices.FakeMonitoring(fakeBackend),
            new FakeClusterServices.FakeStorage(fakeBackend),
            new FakeScripts(fakeBackend),
            new FakeSeries(fakeBackend));
  }

  private static String readHeader(Path home) {
    Path file = home.resolve("auth-header");
    try {
      return Files.exists(file)
          ? Files.readString(file).strip().replaceFirst("Authorization: ", "")
          : "none";
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }

  List<String> receivedRequests() {
    return fakeBackend.requests;
  }

  int port() {
    return server.port();
  }

  URI uri(String path) {
    return server.address().resolve(path);
  }

  /** A request builder with the access token. */
  HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(uri(path))
        .timeout(Duration.ofMinutes(2))
        .header("Authorization", authorization);
  }

  HttpResponse<String> get(String path) throws Exception {
    return send(request(path));
  }

  HttpResponse<String> post(String path, String json) throws Exception {
    return send(
        request(path)
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(json)));
  }

  HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
    return client.send(request.build(), BodyHandlers.ofString());
  }

  static Problem problem(HttpResponse<String> response) throws IOException {
    if (!response.headers().firstValue("Content-Type").orElse("").equals(Problem.MEDIA_TYPE)) {
      throw new AssertionError("not a problem: " + response.statusCode() + " " + response.body());
    }
    Problem problem =
        Json.readStrict(
            response.body().getBytes(java.nio.charset.StandardCharsets.UTF_8), Problem.class);
    if (problem.status() != response.statusCode()) {
      throw new AssertionError("the problem has another status than the response: " + problem);
    }
    return problem;
  }

  @Override
  public void close() {
    server.close();
    registry.close();
  }
}
