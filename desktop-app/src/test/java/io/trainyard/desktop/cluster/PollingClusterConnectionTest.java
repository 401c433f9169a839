package io.trainyard.desktop.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.team.Denial;
import io.trainyard.contract.team.Person;
import io.trainyard.contract.team.Rights;
import io.trainyard.contract.team.Role;
import io.trainyard.desktop.cluster.ConnectionState.Connected;
import io.trainyard.desktop.cluster.ConnectionState.Lost;
import io.trainyard.desktop.cluster.ConnectionState.NoCluster;
import io.trainyard.desktop.cluster.ConnectionState.Stopping;
import io.trainyard.desktop.page.run.SampleRights;
import io.trainyard.desktop.page.run.TestMaster;
import io.trainyard.desktop.preferences.DesktopSettings;
import io.trainyard.localcluster.Topology;
import java.io.IOException;
import java.net.URI;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What the window says while the local cluster stops or is silent. */
class PollingClusterConnectionTest {
  private static final String NAME = "This computer";

  private final TestMaster master = new TestMaster();
  private final LocalCluster cluster = new LocalCluster();
  private final BlockingQueue<ConnectionState> states = new LinkedBlockingQueue<>();
  private final BlockingQueue<Runnable> silences = new LinkedBlockingQueue<>();
  private final PollingClusterConnection connection =
      new PollingClusterConnection(
          cluster, () -> DesktopSettings.DEFAULTS, Runnable::run, Clock.systemUTC(), silences::add);

  private volatile CompletableFuture<Boolean> network = CompletableFuture.completedFuture(true);

  @AfterEach
  void close() {
    connection.close();
    master.close();
  }

  @Test
  void aStoppingClusterIsNotAskedAnyMore() throws Exception {
    serve("UP");
    cluster.stopping = true;

    assertThat(stateAfterPoll()).isEqualTo(new Stopping(NAME));

    assertThat(master.requests()).isEmpty();
    cluster.running = false;
    assertThat(stateAfterPoll()).isEqualTo(cluster.absence());
  }

  @Test
  void endingServicesOfAStoppingClusterAreNoFault() throws Exception {
    serve("DEGRADED");
    assertThat(stateAfterPoll()).isInstanceOf(Connected.class);
    assertThat(connection.snapshot().get().cluster()).isNotNull();

    cluster.stopping = true;

    assertThat(stateAfterPoll()).isEqualTo(new Stopping(NAME));
    assertThat(connection.snapshot().get()).isEqualTo(ClusterSnapshot.EMPTY);
  }

  @Test
  void aClusterThatNoLongerAnswersIsStoppingOrLost() throws Exception {
    serve("UP");
    assertThat(stateAfterPoll()).isInstanceOf(Connected.class);
    master.close();

    assertThat(stateAfterPoll()).isInstanceOf(Lost.class);

    cluster.stopping = true;
    assertThat(stateAfterPoll()).isEqualTo(new Stopping(NAME));
  }

  @Test
  void aWorkerThatStartsDoesNotEmptyTheWindow() throws Exception {
    serve("UP");
    assertThat(stateAfterPoll()).isInstanceOf(Connected.class);

    cluster.nodes = List.of(master.address(), master.address().resolve("/worker"));
    connection.refresh();
    await().until(() -> connection.address().map(at -> at.nodes().size()).orElse(0) == 2);
    cluster.running = false;
    connection.refresh();

    assertThat(states.poll(30, TimeUnit.SECONDS)).isEqualTo(cluster.absence());
  }

  @Test
  void aSilentClusterIsLostBeforeItsRequestFails() throws Exception {
    serve("UP");
    assertThat(stateAfterPoll()).isInstanceOf(Connected.class);

    network = new CompletableFuture<>();
    connection.refresh();
    await().until(() -> !silences.isEmpty());
    silences.remove().run();
    ConnectionState silent = states.poll();
    network.complete(true);

    assertThat(silent).isInstanceOfSatisfying(Lost.class, lost -> assertThat(lost.why()).isEmpty());
    assertThat(stateAfterPoll()).isInstanceOf(Connected.class);
  }

  @Test
  void aRemovedPersonSeesNoOldData() throws Exception {
    Person alice = new Person("alice", Role.VIEWER, null, null, List.of());
    AtomicReference<Object> me = new AtomicReference<>(alice);
    master.onEach(Route.ME.path(), me::get).on(Route.MY_RIGHTS.path(), Rights.unlimited(alice));
    cluster.token = Person.TOKEN_PREFIX + "secret";
    serve("UP");
    assertThat(stateAfterPoll()).isInstanceOf(Connected.class);
    assertThat(connection.snapshot().get().me()).isEqualTo(alice);

    me.set(Denial.NOT_INVITED.of(ErrorCode.UNAUTHORIZED).problem());

    assertThat(stateAfterPoll()).isInstanceOf(ConnectionState.Refused.class);
    assertThat(connection.snapshot().get()).isEqualTo(ClusterSnapshot.EMPTY);
  }

  @Test
  void asksForTheRightsAgainOnlyWhenTheRoleChanges() throws Exception {
    AtomicReference<Rights> rights = new AtomicReference<>(SampleRights.of(Role.MEMBER));
    master
        .onEach(Route.ME.path(), () -> Objects.requireNonNull(rights.get()).person())
        .onEach(Route.MY_RIGHTS.path(), rights::get);
    cluster.token = Person.TOKEN_PREFIX + "secret";
    serve("UP");
    assertThat(stateAfterPoll()).isInstanceOf(Connected.class);
    BlockingQueue<ClusterSnapshot> polled = new LinkedBlockingQueue<>();
    connection.snapshot().addListener((property, before, now) -> polled.add(now));
    assertThat(connection.snapshot().get().rights()).isEqualTo(rights.get());

    connection.refresh();
    assertThat(polled.poll(30, TimeUnit.SECONDS))
        .extracting(ClusterSnapshot::rights)
        .isEqualTo(rights.get());
    assertThat(master.requests()).filteredOn(request -> request.contains("/rights")).hasSize(1);

    rights.set(SampleRights.of(Role.VIEWER));
    connection.refresh();
    ClusterSnapshot next = polled.poll(30, TimeUnit.SECONDS);
    while (next != null && next.me().role() == Role.MEMBER) {
      next = polled.poll(30, TimeUnit.SECONDS);
    }
    assertThat(next).extracting(ClusterSnapshot::rights).isEqualTo(rights.get());
  }

  @Test
  void showsWhatToUpdateAndNoOldDataAfterAnUpgradeOfTheCluster() throws Exception {
    Person alice = SampleRights.of(Role.VIEWER).person();
    AtomicReference<Object> me = new AtomicReference<>(alice);
    master.onEach(Route.ME.path(), me::get).on(Route.MY_RIGHTS.path(), Rights.unlimited(alice));
    cluster.token = Person.TOKEN_PREFIX + "secret";
    serve("UP");
    assertThat(stateAfterPoll()).isInstanceOf(Connected.class);
    Problem refusal = Problem.of(ErrorCode.UPGRADE_NEEDED, "Update this program.");

    me.set(refusal);

    assertThat(stateAfterPoll())
        .isInstanceOfSatisfying(
            ConnectionState.OtherVersion.class,
            state -> assertThat(state.problem()).isEqualTo(refusal));
    assertThat(connection.snapshot().get()).isEqualTo(ClusterSnapshot.EMPTY);
  }

  private void serve(String health) throws IOException {
    ObjectNode view = (ObjectNode) Json.tree(Golden.answer(Route.CLUSTER).orElseThrow());
    view.withObject("/health").put("status", health);
    master.onEach("/api/v1/cluster", () -> network.thenApply(back -> view).join());
    for (Route route : List.of(Route.RUNS, Route.DATASETS, Route.SEARCHES, Route.KAFKA_STATUS)) {
      master.on(route.path(), Json.tree(Golden.answer(route).orElseThrow()));
    }
    master.streams("/logs/stream");
    connection.state().addListener((property, before, now) -> states.add(now));
  }

  /** The state that the next poll reaches; it may connect first. */
  private @Nullable ConnectionState stateAfterPoll() throws InterruptedException {
    connection.refresh();
    ConnectionState now = states.poll(30, TimeUnit.SECONDS);
    return now instanceof ConnectionState.Connecting ? states.poll(30, TimeUnit.SECONDS) : now;
  }

  private final class LocalCluster implements ClusterFinder {
    private volatile boolean running = true;
    private volatile boolean stopping;
    private volatile String token = "token";
    private volatile List<URI> nodes = List.of(master.address());

    @Override
    public String localClusterName() {
      return NAME;
    }

    @Override
    public Optional<ClusterAddress> find(DesktopSettings settings) {
      return running
          ? Optional.of(new ClusterAddress(NAME, nodes, token, null, null))
          : Optional.empty();
    }

    @Override
    public boolean isStopping(DesktopSettings settings) {
      return stopping;
    }

    @Override
    public NoCluster absence() {
      return new NoCluster(Topology.embedded(), /* starting= */ false);
    }
  }
}
