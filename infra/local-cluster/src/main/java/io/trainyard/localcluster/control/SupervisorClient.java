package io.trainyard.localcluster.control;

import io.trainyard.contract.codec.Json;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.home.TrainyardHome;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/**
 * Sends requests to the supervisor of a home folder, if one runs. On a busy computer, it may answer
 * late. A request for the status is then repeated. One that changes the workers or the sharing must
 * not be repeated, so it waits for up to a minute instead. {@link #down} waits for five seconds.
 * Thread-safe.
 */
public final class SupervisorClient {

  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final int ATTEMPTS = 3;

  /** Each attempt takes five seconds, so all take one minute. */
  private static final int WATCH_ATTEMPTS = 12;

  private static final int TIMEOUTS_FOR_A_CHANGE = 12;

  private final TrainyardHome home;
  private final Duration timeout;

  SupervisorClient(TrainyardHome home, Duration timeout) {
    this.home = home;
    this.timeout = timeout;
  }

  public SupervisorClient(TrainyardHome home) {
    this(home, TIMEOUT);
  }

  /**
   * Returns empty if no supervisor runs.
   *
   * @throws LocalClusterException if a supervisor lives but does not answer
   */
  public Optional<LocalClusterStatus> status() throws IOException {
    return getStatus(SupervisorServer.NO_REVISION, Duration.ZERO, ATTEMPTS).map(Answer::status);
  }

  /** Requests the shutdown and does not wait for it. Empty if no supervisor runs. */
  public Optional<LocalClusterStatus> down() throws IOException {
    return send("POST", "/down", timeout).map(Answer::status);
  }

  /**
   * Starts another worker. Returns its name before it is ready.
   *
   * @throws LocalClusterException if the cluster cannot have another worker, or none runs
   */
  public String addWorker() throws IOException {
    return change("POST", "/workers").worker();
  }

  /**
   * Asks a worker to hand over its run and exit. Returns before it has exited.
   *
   * @throws LocalClusterException if there is no such worker, it is the last one, or no cluster
   *     runs
   */
  public void removeWorker(String name) throws IOException {
    String path = "/workers/" + URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
    change("DELETE", path);
  }

  /** Lets other computers join the cluster. Returns before the gateway is ready. */
  public void share() throws IOException {
    change("POST", "/sharing");
  }

  /** Disconnects all other computers. */
  public void stopSharing() throws IOException {
    change("DELETE", "/sharing");
  }

  private Answer change(String method, String path) throws IOException {
    String notRunning = "No local cluster is running; start one with `trainyard start`.";
    try {
      return send(method, path, timeout.multipliedBy(TIMEOUTS_FOR_A_CHANGE))
          .orElseThrow(() -> new LocalClusterException(notRunning));
    } catch (SocketTimeoutException e) {
      throw new LocalClusterException(
          "The supervisor did not answer, but may still do what you asked; check with"
              + " `trainyard status` when this computer is less busy.",
          e);
    }
  }

  public Optional<ProcessHandle> process() throws IOException {
    return SupervisorFile.readIfRunning(home.supervisorFile())
        .flatMap(f -> f.process().findAlive());
  }

  public StatusWatch watch() {
    return new StatusWatch(this);
  }

  Optional<Answer> statusAfter(long seen, Duration longest) throws IOException {
    return getStatus(seen, longest, WATCH_ATTEMPTS);
  }

  private Optional<Answer> getStatus(long seen, Duration longest, int attempts) throws IOException {
    Duration wait = longest;
    for (int attempt = 0; attempt < attempts; attempt++) {
      try {
        String path = "/status?after=" + seen + "&wait=" + wait.toSeconds();
        return send("GET", path, timeout.plus(wait));
      } catch (SocketTimeoutException e) {
        if (Thread.currentThread().isInterrupted()) {
          throw e; // The caller no longer waits for an answer.
        }
        // The logger is no constant, because setting up the log would delay every command.
        LoggerFactory.getLogger(SupervisorClient.class)
            .atDebug()
            .setCause(e)
            .log("the supervisor does not answer yet");
        wait = Duration.ZERO; // Now any answer will do, not only a change.
      }
    }
    throw new LocalClusterException(
        "The supervisor runs but does not answer; try again when this computer is less busy, or"
            + " stop the cluster with `trainyard down`.");
  }

  record Answer(LocalClusterStatus status, long revision, String worker) {}

  private Optional<Answer> send(String method, String path, Duration longest) throws IOException {
    Optional<SupervisorFile> running = SupervisorFile.readIfRunning(home.supervisorFile());
    if (running.isEmpty()) {
      return Optional.empty();
    }
    URI uri = URI.create("http://127.0.0.1:" + running.get().port() + path);
    HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
    connection.setConnectTimeout(Math.toIntExact(timeout.toMillis()));
    connection.setReadTimeout(Math.toIntExact(longest.toMillis()));
    connection.setRequestMethod(method);
    connection.setRequestProperty("Authorization", home.token().bearer());
    try {
      return Optional.of(read(connection));
    } catch (SocketException e) {
      return Optional.empty(); // It exited after its file was read.
    } finally {
      connection.disconnect();
    }
  }

  private Answer read(HttpURLConnection connection) throws IOException {
    int code = connection.getResponseCode();
    if (code == HttpURLConnection.HTTP_CONFLICT) {
      throw new LocalClusterException(detail(connection));
    }
    if (code >= HttpURLConnection.HTTP_BAD_REQUEST) {
      throw new LocalClusterException(
          "The supervisor refused the request with status "
              + code
              + "; check that "
              + home.tokenFile()
              + " belongs to the running cluster.");
    }
    byte[] body = readBody(connection);
    long revision =
        connection.getHeaderFieldLong(
            SupervisorServer.REVISION_HEADER, SupervisorServer.NO_REVISION);
    String worker = connection.getHeaderField(SupervisorServer.WORKER_HEADER);
    return new Answer(
        Json.read(body, LocalClusterStatus.class),
        revision,
        Objects.requireNonNullElse(worker, ""));
  }

  /** Reading fails if the supervisor exits while it answers. */
  private static byte[] readBody(HttpURLConnection connection) throws IOException {
    try (InputStream in = connection.getInputStream()) {
      try {
        return in.readAllBytes();
      } catch (SocketTimeoutException e) {
        throw e;
      } catch (IOException e) {
        throw new SocketException("the supervisor exited while it answered: " + e);
      }
    }
  }

  private static String detail(HttpURLConnection connection) throws IOException {
    try (InputStream in = connection.getErrorStream()) {
      return Json.tree(in.readAllBytes()).path("detail").asText();
    }
  }
}
