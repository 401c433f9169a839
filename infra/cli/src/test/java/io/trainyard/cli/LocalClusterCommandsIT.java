package io.trainyard.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.contract.codec.Json;
import io.trainyard.localcluster.home.ClusterFile;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.system.thread.DaemonThreads;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class LocalClusterCommandsIT {
  /** The time that the local cluster allows its services to start. */
  private static final Duration START = Duration.ofSeconds(150);

  @TempDir Path home;

  @SuppressWarnings("NullAway.Init")
  private CommandSession commandSession;

  @BeforeEach
  void open() {
    commandSession = new CommandSession(home, false, "");
  }

  @AfterEach
  void end() {
    commandSession.run("down");
    await().atMost(START).until(() -> processesOf(home).isEmpty());
  }

  @Test
  void clusterRunsInTheBackgroundUntilDown() throws Exception {
    assertThat(commandSession.run("up", "--services-only", "--detach")).isZero();
    assertThat(commandSession.out()).contains("ready after").contains("one copy of the data");
    ClusterFile cluster = ClusterFile.read(home.resolve("cluster.json"));
    assertThat(cluster.kafka()).hasSize(1);

    assertThat(commandSession.run("up", "--services-only")).isZero();
    assertThat(commandSession.out())
        .startsWith("The default local cluster is running")
        .doesNotContain("ready after");
    assertThat(commandSession.run("up", "--full")).isEqualTo(1);
    assertThat(commandSession.err()).contains("The default local cluster is running");

    assertThat(commandSession.run("status", "--json")).isZero();
    JsonNode status = json(commandSession.out());
    assertThat(status.path("cluster").path("state").asText()).isEqualTo("READY");
    JsonNode kafka = status.path("services").path(0);
    assertThat(
            List.copyOf(
                StreamSupport.stream(((Iterable<String>) kafka::fieldNames).spliterator(), false)
                    .toList()))
        .containsExactly("name", "kind", "pid", "address", "state", "run");
    assertThat(kafka.path("address").asText()).isEqualTo(cluster.kafka().get(0));
    assertThat(processOf(kafka)).isPresent();

    rejectsUnauthorizedRequests();
    upPrintsEachChangeOfStateUntilTheClusterStops(killTheSupervisorOfAFrozenService());

    assertThat(processesOf(home)).isEmpty();
    try (Stream<Path> left = Files.list(home)) {
      // "bin" contains the bundled Redis if none is installed.
      assertThat(left.map(path -> path.getFileName().toString()).filter(n -> !n.equals("bin")))
          .containsExactlyInAnyOrder(
              "token",
              "auth-header",
              "box-default",
              "box.lock",
              "launch.lock",
              "script-files",
              "supervisor.lock",
              "supervisor.log");
    }
    upShowsTheLogOfAServiceThatCannotStart();
  }

  private void upPrintsEachChangeOfStateUntilTheClusterStops(ProcessHandle leftBehind)
      throws Exception {
    CommandSession watcher = new CommandSession(home, false, "");
    CompletableFuture<Integer> watching =
        CompletableFuture.supplyAsync(
            () -> watcher.run("up", "--services-only"), DaemonThreads.perTask("test"));
    await().atMost(START).until(() -> watcher.out().contains("Watching the services."));
    assertThat(leftBehind.isAlive()).isFalse();
    assertThat(services()).hasSize(3).allMatch(ProcessHandle::isAlive);

    processOf(service("redis")).orElseThrow().destroyForcibly();
    await()
        .atMost(START)
        .until(() -> watcher.out().matches("(?s).*redis RESTARTING.*redis UP\\R.*"));
    assertThat(watching).isNotDone();
    assertThat(commandSession.run("down")).isZero();

    assertThat(watching.get(START.toSeconds(), TimeUnit.SECONDS)).isZero();
    assertThat(watcher.out())
        .contains("kafka-1 STOPPING")
        .endsWith("The local cluster has stopped.\n");
  }

  private ProcessHandle killTheSupervisorOfAFrozenService() throws Exception {
    List<ProcessHandle> services = services();
    long supervisor =
        json(Files.readString(home.resolve("supervisor.json"))).at("/process/pid").asLong();
    // A frozen service cannot notice that its parent has died.
    ProcessHandle frozen = services.get(0);
    new ProcessBuilder("kill", "-STOP", Long.toString(frozen.pid())).start().waitFor();

    ProcessHandle.of(supervisor).orElseThrow().destroyForcibly();
    await()
        .atMost(START)
        .until(() -> services.stream().filter(ProcessHandle::isAlive).count() == 1);
    assertThat(frozen.isAlive()).isTrue();
    return frozen;
  }

  @Test
  void upNamesAPortThatIsInUse() throws Exception {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      int port = taken.getLocalPort();

      assertThat(commandSession.run("up", "--services-only", "--port", "kafka-1=" + port))
          .isEqualTo(1);

      assertThat(commandSession.err().strip())
          .startsWith("Port " + port + ", requested for kafka-1, is in use")
          .hasLineCount(1);
    }
    await().atMost(START).until(() -> processesOf(home).isEmpty());
  }

  /** Needs the data of a stopped cluster. */
  private void upShowsTheLogOfAServiceThatCannotStart() throws Exception {
    Files.writeString(home.resolve("box-default/data/kafka-1/meta.properties"), "version=99\n");

    assertThat(commandSession.run("up", "--services-only", "--detach")).isEqualTo(1);

    assertThat(commandSession.err())
        .contains("  | ")
        .contains("The local cluster could not start: kafka-1 ended with exit code");
    await().atMost(START).until(() -> processesOf(home).isEmpty());
  }

  private void rejectsUnauthorizedRequests() throws Exception {
    int port = json(Files.readString(home.resolve("supervisor.json"))).path("port").asInt();
    String bearer = TrainyardHome.open(home).token().bearer();
    assertThat(call(port, "Bearer wrong", "GET", "/status")).isEqualTo(401);
    assertThat(call(port, bearer, "GET", "/status")).isEqualTo(200);
    assertThat(call(port, bearer, "GET", "/down")).isEqualTo(404);
    assertThat(call(port, bearer, "POST", "/down", "Origin", "http://evil.example")).isEqualTo(403);
    assertThat(commandSession.run("status")).isZero();
  }

  private JsonNode service(String name) {
    commandSession.run("status", "--json");
    return StreamSupport.stream(json(commandSession.out()).path("services").spliterator(), false)
        .filter(service -> service.path("name").asText().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private List<ProcessHandle> services() {
    commandSession.run("status", "--json");
    return StreamSupport.stream(json(commandSession.out()).path("services").spliterator(), false)
        .flatMap(service -> processOf(service).stream())
        .toList();
  }

  private static java.util.Optional<ProcessHandle> processOf(JsonNode service) {
    return ProcessHandle.of(service.path("pid").asLong());
  }

  private static JsonNode json(String text) {
    try {
      return Json.tree(text.getBytes(java.nio.charset.StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }

  private static int call(int port, String bearer, String method, String path, String... headers)
      throws Exception {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
            .header("Authorization", bearer)
            .method(method, HttpRequest.BodyPublishers.noBody());
    if (headers.length > 0) {
      request.headers(headers);
    }
    return HttpClient.newHttpClient().send(request.build(), BodyHandlers.discarding()).statusCode();
  }

  private static List<ProcessHandle> processesOf(Path home) {
    try (Stream<ProcessHandle> all = ProcessHandle.allProcesses()) {
      return all.filter(p -> p.info().commandLine().orElse("").contains(home.toString())).toList();
    }
  }
}
