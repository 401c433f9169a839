package io.trainyard.client;

import io.trainyard.client.http.Calls;
import io.trainyard.client.http.NodeCheck;
import io.trainyard.client.http.OwnPortCheck;
import io.trainyard.client.http.Timer;
import io.trainyard.client.stream.EventStream;
import io.trainyard.client.stream.StreamListener;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A client for a cluster's REST API and event streams. Methods block and are thread-safe. A failure
 * is a TrainyardException with the cluster's problem, or with MASTER_UNAVAILABLE if no node
 * answers.
 */
public final class TrainyardClient {
  private final ClientConfig config;
  private final NodeCheck check;
  private final Calls calls;
  private final Timer timer;

  public TrainyardClient(ClientConfig config) {
    this(config, Timer.ofThisMachine());
  }

  /**
   * Creates a client with its own timer for the delays between retries of submissions. Event
   * streams always use the system clock.
   */
  public TrainyardClient(ClientConfig config, Timer timer) {
    this(config, timer, node -> {});
  }

  TrainyardClient(ClientConfig config, Timer timer, NodeCheck check) {
    this(config, timer, check, new Calls(config, check));
  }

  private TrainyardClient(ClientConfig config, Timer timer, NodeCheck check, Calls calls) {
    this.config = config;
    this.check = check;
    this.calls = calls;
    this.timer = timer;
  }

  /** Returns a client like this one that sends this name in the header User-Agent. */
  public TrainyardClient withUserAgent(String name) {
    return new TrainyardClient(config, timer, check, calls.withUserAgent(name));
  }

  /**
   * Creates a client for a cluster that this user runs on this computer. It sends nothing to a port
   * that another user has taken, for example while the cluster was stopped.
   *
   * @param tokenFile the file with the access token, whose owner may run the cluster, too
   */
  public static TrainyardClient ofOwnCluster(ClientConfig config, Path tokenFile) {
    return new TrainyardClient(config, Timer.ofThisMachine(), OwnPortCheck.of(tokenFile));
  }

  /** Returns a client like this one that asks only this node, for its own state. */
  public TrainyardClient forNode(URI node) {
    ClientConfig one =
        new ClientConfig(
            List.of(node),
            config.token(),
            config.connectTimeout(),
            config.callTimeout(),
            config.fingerprint());
    return new TrainyardClient(one, timer, check);
  }

  /**
   * Returns if a service of the cluster, such as a Kafka broker, may get a password.
   *
   * @throws io.trainyard.contract.error.TrainyardException if this user runs the cluster on this
   *     computer, and another user has taken the port
   */
  public void checkOwner(URI service) {
    check.check(service);
  }

  /** The first address of the configuration. */
  public URI master() {
    return config.addresses().get(0);
  }

  public RunsClient runs() {
    return new RunsClient(calls, timer);
  }

  public ScriptsClient scripts() {
    return new ScriptsClient(calls, timer);
  }

  public SeriesClient series() {
    return new SeriesClient(calls);
  }

  public SearchesClient searches() {
    return new SearchesClient(calls, timer);
  }

  public DatasetsClient datasets() {
    return new DatasetsClient(calls);
  }

  public ExplanationsClient explanations() {
    return new ExplanationsClient(calls);
  }

  public PeopleClient people() {
    return new PeopleClient(calls);
  }

  public ModelsClient models() {
    return new ModelsClient(calls);
  }

  public EncodersClient encoders() {
    return new EncodersClient(calls);
  }

  public TokensClient tokens() {
    return new TokensClient(calls);
  }

  public TransfersClient transfers() {
    return new TransfersClient(calls);
  }

  public ClusterClient cluster() {
    return new ClusterClient(calls);
  }

  /**
   * Opens an event stream. It reconnects automatically until it ends, is rejected for good or is
   * closed.
   *
   * @param runId the run to follow from its beginning; null for all events of the cluster from now
   *     on
   * @param listener called by the stream's own thread, one event at a time
   */
  public EventStream stream(@Nullable String runId, StreamListener listener) {
    return EventStream.open(calls, runId, listener, "");
  }

  /**
   * Opens an event stream of a run that continues after an event, such as the {@code eventId} at
   * the end of a history.
   */
  public EventStream streamAfter(String lastEventId, String runId, StreamListener listener) {
    return EventStream.open(calls, runId, listener, lastEventId);
  }
}
