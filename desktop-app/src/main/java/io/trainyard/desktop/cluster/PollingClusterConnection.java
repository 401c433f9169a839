package io.trainyard.desktop.cluster;

import io.trainyard.client.TrainyardClient;
import io.trainyard.client.stream.EventStream;
import io.trainyard.client.stream.StreamEvent;
import io.trainyard.contract.cluster.ClusterView;
import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.cluster.KafkaStatus;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.search.SearchView;
import io.trainyard.contract.team.Person;
import io.trainyard.contract.team.Rights;
import io.trainyard.desktop.live.LogBuffer;
import io.trainyard.desktop.preferences.DesktopSettings;
import io.trainyard.system.thread.DaemonThreads;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls the selected cluster every second, and at once when its event stream reports a change. One
 * thread polls; the JavaFX thread gets complete snapshots.
 */
public final class PollingClusterConnection implements ClusterConnection, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PollingClusterConnection.class);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  private static final Duration DATASETS_INTERVAL = Duration.ofSeconds(15);
  private static final Duration KAFKA_INTERVAL = Duration.ofSeconds(5);
  private static final Duration SEARCHES_INTERVAL = Duration.ofSeconds(2);

  /** Without a network, a request waits 15 s for each node before it fails. */
  private static final Duration SILENCE = Duration.ofSeconds(8);

  private final ClusterFinder discovery;
  private final Supplier<DesktopSettings> settings;
  private final Executor ui;
  private final Clock clock;
  private final Executor afterSilence;
  private final ScheduledExecutorService executor;
  private final ReadOnlyObjectWrapper<ConnectionState> state;
  private final ReadOnlyObjectWrapper<ClusterSnapshot> snapshot =
      new ReadOnlyObjectWrapper<>(ClusterSnapshot.EMPTY);
  private final AtomicBoolean refreshPending = new AtomicBoolean();
  private final LogBuffer log = new LogBuffer();

  private @Nullable ScheduledFuture<?> polling;

  // Used only by the polling thread, except address and client.
  private final RunListPoller runListPoller = new RunListPoller();
  private volatile @Nullable ClusterAddress address;
  private volatile @Nullable TrainyardClient client;
  private @Nullable EventStream stream;
  private ConnectionState lastState;
  private ClusterSnapshot lastSnapshot = ClusterSnapshot.EMPTY;
  private Instant datasetsAt = Instant.EPOCH;
  private Instant kafkaAt = Instant.EPOCH;
  private Instant searchesAt = Instant.EPOCH;
  private List<SearchView> searches = List.of();
  private @Nullable KafkaStatus kafka;
  private final DatasetNamesLoader datasetNames = new DatasetNamesLoader();

  /** {@link #start} begins polling. The polling thread calls {@code settings}. */
  public PollingClusterConnection(
      ClusterFinder discovery, Supplier<DesktopSettings> settings, Executor ui, Clock clock) {
    this(
        discovery,
        settings,
        ui,
        clock,
        CompletableFuture.delayedExecutor(SILENCE.toMillis(), TimeUnit.MILLISECONDS, ui));
  }

  PollingClusterConnection(
      ClusterFinder discovery,
      Supplier<DesktopSettings> settings,
      Executor ui,
      Clock clock,
      Executor afterSilence) {
    this.discovery = discovery;
    this.settings = settings;
    this.ui = ui;
    this.clock = clock;
    this.afterSilence = afterSilence;
    // Whether a cluster runs is unknown before the first poll.
    this.lastState = new ConnectionState.Connecting(discovery.localClusterName());
    this.state = new ReadOnlyObjectWrapper<>(lastState);
    this.executor = Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("cluster"));
  }

  public void start() {
    polling =
        executor.scheduleWithFixedDelay(
            this::poll, 0, POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
  }

  @Override
  public ReadOnlyObjectProperty<ConnectionState> state() {
    return state.getReadOnlyProperty();
  }

  @Override
  public ReadOnlyObjectProperty<ClusterSnapshot> snapshot() {
    return snapshot.getReadOnlyProperty();
  }

  @Override
  public TrainyardClient client() {
    TrainyardClient now = client;
    if (now == null) {
      throw new TrainyardException(ErrorCode.MASTER_UNAVAILABLE, "No cluster is running.");
    }
    return now;
  }

  @Override
  public Optional<ClusterAddress> address() {
    return Optional.ofNullable(address);
  }

  @Override
  public LogBuffer log() {
    return log;
  }

  @Override
  public void updateRun(RunView run) {
    onPollingThread(() -> {
      runListPoller.put(run);
      publish(lastState, lastSnapshot.withRuns(runListPoller.newestFirst()));
    });
  }

  @Override
  public void refresh() {
    if (refreshPending.compareAndSet(false, true)) {
      onPollingThread(() -> {
        refreshPending.set(false);
        poll();
      });
    }
  }

  /** Discards the state and connects to the cluster that is selected now. */
  public void reconnect() {
    onPollingThread(() -> {
      address = null;
      poll();
    });
  }

  private void onPollingThread(Runnable work) {
    try {
      executor.execute(work);
    } catch (RejectedExecutionException e) {
      LOG.atDebug().log("The window is closing");
    }
  }

  /** Catches everything, because the executor would cancel a task that throws. */
  private void poll() {
    try {
      Optional<ClusterAddress> found = discovery.find(settings.get());
      boolean up = lastState instanceof ConnectionState.Connected;
      if (found.isEmpty()) {
        clusterStopped(discovery.absence());
      } else if (!up && discovery.isStopping(settings.get())) {
        clusterStopped(new ConnectionState.Stopping(found.get().name()));
      } else {
        connectTo(found.get());
        pollCluster(found.get());
      }
    } catch (RuntimeException e) {
      LOG.atError().setCause(e).log("Polling the cluster failed unexpectedly");
    }
  }

  private void clusterStopped(ConnectionState newState) {
    disconnect();
    publish(newState, ClusterSnapshot.EMPTY);
  }

  private void connectTo(ClusterAddress found) {
    ClusterAddress before = address;
    if (before != null && before.hasSameMaster(found)) {
      // Workers come and go, in the embedded mode with each run.
      address = found;
      return;
    }
    disconnect();
    address = found;
    client = found.client();
    publish(new ConnectionState.Connecting(found.name()), ClusterSnapshot.EMPTY);
  }

  private void disconnect() {
    if (stream != null) {
      stream.close();
      stream = null;
    }
    address = null;
    client = null;
    runListPoller.clear();
    log.clear();
    lastSnapshot = ClusterSnapshot.EMPTY;
    kafka = null;
    datasetNames.clear();
    searches = List.of();
    datasetsAt = Instant.EPOCH;
    kafkaAt = Instant.EPOCH;
    searchesAt = Instant.EPOCH;
  }

  private void pollCluster(ClusterAddress at) {
    TrainyardClient now = client();

    try {
      ClusterView view = viewOf(at);
      // The first services that end are no fault of a cluster that is stopping.
      if (view.health().status() != Health.State.UP && discovery.isStopping(settings.get())) {
        clusterStopped(new ConnectionState.Stopping(at.name()));
        return;
      }
      runListPoller.poll(now.runs()::list, clock.instant());
      pollDatasets(now);
      pollSearches(now);
      pollKafka(now, view);
      lastSnapshot =
          new ClusterSnapshot(
              view,
              kafka,
              runListPoller.newestFirst(),
              searches,
              datasetNames.names(),
              clock.instant(),
              at.isPersonal() ? rights(now) : ClusterSnapshot.HOST);
      ConnectionState up =
          lastState instanceof ConnectionState.Connected
              ? lastState
              : new ConnectionState.Connected(at.name(), lastSnapshot.at());
      publish(up, lastSnapshot);
      openStream(now);
    } catch (TrainyardException e) {
      handleFailure(at, e);
    }
  }

  /** The rights are long, so they are fetched only for another role, or after an interruption. */
  private Rights rights(TrainyardClient now) {
    Rights known = lastSnapshot.rights();
    Person me = now.people().me();
    return lastState instanceof ConnectionState.Connected && me.role() == known.person().role()
        ? new Rights(me, known.denied(), known.ownOnly())
        : now.people().rights();
  }

  private ClusterView viewOf(ClusterAddress at) {
    CompletableFuture<Void> silence = reportSilence(at);
    try {
      return client().cluster().view();
    } finally {
      silence.cancel(false);
    }
  }

  /** Reports the cluster as lost after some seconds, unless the returned future is cancelled. */
  private CompletableFuture<Void> reportSilence(ClusterAddress at) {
    if (!(lastState instanceof ConnectionState.Connected)) {
      return new CompletableFuture<>();
    }
    ConnectionState lost = new ConnectionState.Lost(at.name(), lastSnapshot.at(), "");
    return CompletableFuture.runAsync(() -> state.set(lost), afterSilence);
  }

  private void handleFailure(ClusterAddress at, TrainyardException e) {
    String why = e.problem().detail();
    if (discovery.isStopping(settings.get())) {
      clusterStopped(new ConnectionState.Stopping(at.name()));
    } else if (e.code() == ErrorCode.UNAUTHORIZED) {
      // Somebody who was removed must not go on looking at a cluster that seems alive.
      ClusterSnapshot left = at.isPersonal() ? ClusterSnapshot.EMPTY : lastSnapshot;
      publish(new ConnectionState.Refused(at.name(), why), left);
    } else if (e.code() == ErrorCode.UPGRADE_NEEDED) {
      publish(new ConnectionState.OtherVersion(at.name(), e.problem()), ClusterSnapshot.EMPTY);
    } else if (lastSnapshot.cluster() == null) {
      publish(new ConnectionState.Connecting(at.name()), lastSnapshot);
    } else {
      publish(new ConnectionState.Lost(at.name(), lastSnapshot.at(), why), lastSnapshot);
    }
  }

  private void pollDatasets(TrainyardClient now) {
    if (datasetsAt.plus(DATASETS_INTERVAL).isBefore(clock.instant())) {
      datasetNames.refresh(now);
      datasetsAt = clock.instant();
    }
  }

  /** A cluster without trials has no searches to show. */
  private void pollSearches(TrainyardClient now) {
    if (runListPoller.hasTrials() && searchesAt.plus(SEARCHES_INTERVAL).isBefore(clock.instant())) {
      searchesAt = clock.instant();
      searches = now.searches().list().searches();
    }
  }

  /** Asks at once when the health changes, so that it never contradicts the Kafka status. */
  private void pollKafka(TrainyardClient now, ClusterView view) {
    ClusterView before = lastSnapshot.cluster();
    boolean changed = before != null && before.health().status() != view.health().status();
    if (changed || kafkaAt.plus(KAFKA_INTERVAL).isBefore(clock.instant())) {
      kafkaAt = clock.instant();
      kafka = now.cluster().kafkaStatus();
    }
  }

  private void openStream(TrainyardClient now) {
    if (stream == null) {
      stream =
          now.stream(
              null,
              event -> {
                if (event instanceof StreamEvent.Change || event instanceof StreamEvent.Result) {
                  refresh();
                } else if (event instanceof StreamEvent.Log line) {
                  log.add(List.of(line.line()));
                }
              });
    }
  }

  private void publish(ConnectionState newState, ClusterSnapshot newSnapshot) {
    lastState = newState;
    lastSnapshot = newSnapshot;
    ui.execute(() -> {
      snapshot.set(newSnapshot);
      state.set(newState);
    });
  }

  @Override
  public void close() {
    if (polling != null) {
      polling.cancel(true);
    }
    executor.shutdownNow();
    datasetNames.close();
    if (stream != null) {
      stream.close();
    }
  }
}
