package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.contract.codec.Json;
import io.trainyard.faults.SmallDigitsDataset;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.ServiceLogin;
import io.trainyard.localcluster.control.LocalClusterStatus;
import io.trainyard.localcluster.control.SupervisorClient;
import io.trainyard.localcluster.data.LocalClusterFolder;
import io.trainyard.localcluster.home.ClusterFile;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.supervise.ServiceStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.pollinterval.PollInterval;
import org.jspecify.annotations.Nullable;

/**
 * The embedded mode or a local cluster in a temporary TRAINYARD_HOME. Starting a cluster stops the
 * previous one, because a small computer cannot run two. An embedded mode can idle beside it.
 */
public final class TestCluster implements AutoCloseable {
  /** The threads of the nodes, unless a test sets others. */
  public static final int THREADS = Integer.getInteger("test.threads", 2);

  /** The position of the classes that use {@link #sharedWithPeople}, whose idle worker ends. */
  static final int WITH_PEOPLE = ClusterOrder.LAST - 1;

  /** For a state that stays. A long wait must not take the processor from what it waits for. */
  public static final PollInterval EVER_SLOWER =
      (count, _) -> Duration.ofMillis(Math.min(50L * count, 1000));

  private static final Path ROOT = Path.of("").toAbsolutePath();

  private static @Nullable TestCluster running;
  private static @Nullable TestCluster shared;
  private static @Nullable TestCluster sharedWithPeople;
  private static @Nullable TestCluster sharedCluster;
  private static @Nullable TestCluster sharedFull;

  private final Path home;
  private final Map<String, String> settings;
  private volatile @Nullable URI master;
  private final HttpClient http = HttpClient.newHttpClient();
  private final List<Runnable> beforeClose = new CopyOnWriteArrayList<>();

  private TestCluster(Path home, Map<String, String> settings) {
    this.home = home;
    this.settings = Map.copyOf(settings);
  }

  /** The embedded mode for all tests that do not break it; starts it if it is not running. */
  public static synchronized TestCluster shared() {
    if (shared == null || !shared.isOpen()) {
      TestCluster started = embedded(Map.of());
      // An added worker does not end for idleness, so its JVM compiles the training only once.
      started.succeed("worker", "add");
      await().until(() -> !started.getJson("/api/v1/workers").path("workers").isEmpty());
      shared = started;
    }
    return shared;
  }

  /**
   * A second embedded mode for tests that invite people, since people change what the host sees.
   * Each test invites its people under names of its own.
   */
  static synchronized TestCluster sharedWithPeople() {
    if (sharedWithPeople == null || !sharedWithPeople.isOpen()) {
      sharedWithPeople = embedded(Map.of());
    }
    return sharedWithPeople;
  }

  /** Starts the embedded mode in a new home, with additional environment variables. */
  public static TestCluster embedded(Map<String, String> settings) {
    return embedded(Path.of(System.getProperty("java.io.tmpdir")), settings);
  }

  /** Starts the embedded mode with a home in the given folder. */
  public static TestCluster embedded(Path folder, Map<String, String> settings) {
    TestCluster embedded = unstartedEmbedded(folder, settings);
    embedded.succeed("--cluster", "embedded", "up", "--detach");
    return embedded;
  }

  /** A new home in the given folder, for a test that starts the embedded mode itself. */
  public static TestCluster unstartedEmbedded(Path folder, Map<String, String> settings) {
    Map<String, String> all = new HashMap<>(settings);
    // The default ports stay free for a cluster.
    all.put("TRAINYARD_PORTS", "any");
    TestCluster embedded = new TestCluster(newHome(folder), all);
    Runtime.getRuntime().addShutdownHook(new Thread(embedded::close, "stop the embedded mode"));
    return embedded;
  }

  /** The default cluster for tests of its services and workers; starts it if it is not running. */
  public static synchronized TestCluster sharedCluster() {
    if (sharedCluster == null || !sharedCluster.isOpen()) {
      sharedCluster = start();
    }
    return sharedCluster;
  }

  /** The full cluster for tests that kill its processes; starts it if it is not running. */
  public static synchronized TestCluster sharedFull() {
    if (sharedFull == null || !sharedFull.isOpen()) {
      // Without held data, workers read from Redis and Cassandra in every epoch. Another cluster on
      // this computer could take the default ports while a killed process is restarted.
      sharedFull =
          start(Map.of("TRAINYARD_WORKER_HELD_BYTES", "0", "TRAINYARD_PORTS", "any"), "--full");
      assertThat(sharedFull.services(ServiceKind.KAFKA)).hasSize(3);
      assertThat(sharedFull.services(ServiceKind.CASSANDRA)).hasSize(2);
    }
    return sharedFull;
  }

  /** Starts a cluster for one test class, which may break it. */
  static TestCluster start(String... flags) {
    return start(Map.of(), flags);
  }

  /** Starts a cluster with additional environment variables. */
  public static TestCluster start(Map<String, String> settings, String... flags) {
    return start(Path.of(System.getProperty("java.io.tmpdir")), settings, flags);
  }

  /** Starts a cluster whose home is in the given folder. */
  public static synchronized TestCluster start(
      Path folder, Map<String, String> settings, String... flags) {
    TestCluster cluster = stopped(folder, settings);
    List<String> arguments = new ArrayList<>(List.of("up", "--detach"));
    arguments.addAll(List.of(flags));
    ShellCommand.Result up = cluster.trainyard(arguments.toArray(String[]::new));
    assertThat(up.exitCode()).as("output of up: %s%s", up.out(), up.err()).isZero();
    return cluster;
  }

  /** A new home in which nothing runs yet. */
  static synchronized TestCluster stopped(Path folder, Map<String, String> settings) {
    if (running != null) {
      running.close();
    }
    TestCluster cluster = new TestCluster(newHome(folder), settings);
    running = cluster;
    Runtime.getRuntime().addShutdownHook(new Thread(cluster::close, "stop the test cluster"));
    return cluster;
  }

  private static Path newHome(Path folder) {
    try {
      return Files.createTempDirectory(folder, "trainyard-acceptance");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Whether it has not been closed yet. */
  public boolean isOpen() {
    return Files.exists(home);
  }

  /** Adds an action that runs before the cluster stops. */
  public void beforeClose(Runnable action) {
    beforeClose.add(action);
  }

  /** Stops the cluster and deletes its home. Does nothing the second time. */
  @Override
  public void close() {
    if (!isOpen()) {
      return;
    }
    try {
      beforeClose.forEach(Runnable::run);
    } finally {
      ShellCommand.Result down = trainyard("down", "--purge", "--yes");
      if (down.exitCode() != 0) {
        System.err.println("down failed: " + down.out() + down.err());
      }
      ShellCommand.run(ROOT, Map.of(), List.of("rm", "-rf", home.toString()));
    }
  }

  public Path home() {
    return home;
  }

  /** The folder with the data of all services. */
  public Path dataFolder() {
    try {
      return home.resolve("box-" + ClusterFile.read(home.resolve("cluster.json")).topology());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** How clients log in to the services. */
  public ServiceLogin login() {
    try {
      return new LocalClusterFolder(dataFolder()).login();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Runs the {@code trainyard} command with these arguments. */
  public ShellCommand.Result trainyard(String... arguments) {
    if (List.of("up", "start", "down", "--cluster").contains(arguments[0])) {
      master = null;
    }
    Map<String, String> environment = new HashMap<>(settings);
    // With more, a worker leaves helpers no folds, and tests would differ between computers.
    environment.putIfAbsent("TRAINYARD_THREADS", Integer.toString(THREADS));
    environment.putIfAbsent(RealWeights.FOLDER_VARIABLE, RealWeights.FOLDER);
    environment.put("TRAINYARD_HOME", home.toString());
    environment.put("NO_COLOR", "1");
    return new TrainyardCommand(home, environment, List.of(arguments)).run();
  }

  /** Runs a shell script with the TRAINYARD_HOME of this cluster. */
  ShellCommand.Result shell(String script) {
    return ShellCommand.run(
        ROOT, Map.of("TRAINYARD_HOME", home.toString()), List.of("sh", "-c", script));
  }

  /** The address of the master. */
  URI master() {
    if (master == null) {
      master = URI.create(services(ServiceKind.MASTER).get(0));
    }
    return master;
  }

  /** The addresses of all services of a kind. */
  public List<String> services(ServiceKind kind) {
    return status().services().stream()
        .filter(service -> service.kind() == kind)
        .map(ServiceStatus::address)
        .toList();
  }

  /** The status as the supervisor reports it. */
  LocalClusterStatus status() {
    try {
      return new SupervisorClient(TrainyardHome.open(home)).status().orElseThrow();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The JSON answer to a GET request. */
  public JsonNode getJson(String path) {
    return json(get(path));
  }

  /** The JSON body of an answer. */
  public static JsonNode json(HttpResponse<String> answer) {
    return ShellCommand.parseJson(answer.body());
  }

  /** Cancels a run, unless it has ended, and does not wait for it. */
  public void cancel(String run) {
    post("/api/v1/runs/" + run + "/cancel", Map.of());
  }

  /** Stores {@code synthetic-digits}, which is as large as MNIST, if it is not stored yet. */
  public void storeSyntheticDigits() {
    HttpResponse<String> stored =
        post("/store_mnist_dataset_to_cassandra?source=synthetic", Map.of());
    assertThat(stored.statusCode()).as(stored.body()).isBetween(200, 299);
  }

  /** Stores a fifth as many digits, for tests that need only some run. */
  public void storeSmallDigits() {
    SmallDigitsDataset.storeIn(home);
  }

  /**
   * Pauses a run that has more epochs than any computer trains meanwhile, and makes it end soon
   * after its resumption.
   *
   * @return its new number of epochs
   */
  int pauseNearItsEnd(String run) {
    int epochs = pause(run).requiredAt("/checkpoint/epoch").asInt() + 1;
    succeed("steer", run, "--epochs", Integer.toString(epochs));
    return epochs;
  }

  /** Pauses a run as soon as it trains, and returns its view. */
  JsonNode pause(String run) {
    String path = "/api/v1/runs/" + run;
    await().until(() -> getJson(path).at("/progress/iteration").asLong() > 0);
    succeed("pause", run);
    return await().until(() -> getJson(path), view -> view.path("state").asText().equals("PAUSED"));
  }

  /** Returns the view of the run when it has succeeded. */
  JsonNode awaitSuccess(String run) {
    JsonNode ended =
        await()
            .pollInterval(EVER_SLOWER)
            .until(() -> getJson("/api/v1/runs/" + run), view -> view.has("endedAt"));
    assertThat(ended.path("state").asText()).as(ended.toString()).isEqualTo("SUCCEEDED");
    return ended;
  }

  public HttpResponse<String> get(String path) {
    return send(request(path).GET());
  }

  public HttpResponse<String> post(String path, Object body) {
    return send(
        request(path)
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofByteArray(Json.bytes(body))));
  }

  public HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(master().resolve(path)).header("Authorization", authorization());
  }

  public HttpResponse<String> send(HttpRequest.Builder request) {
    try {
      return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }

  private String authorization() {
    try {
      return Files.readString(home.resolve("auth-header")).strip().split(": ", 2)[1];
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Runs a command that must succeed. */
  public ShellCommand.Result succeed(String... arguments) {
    ShellCommand.Result result = trainyard(arguments);
    assertThat(result.exitCode())
        .as("%s: %s%s", List.of(arguments), result.out(), result.err())
        .isZero();
    return result;
  }
}
