package io.trainyard.desktop.page.run;

import io.trainyard.client.ClientConfig;
import io.trainyard.client.DatasetNames;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.team.Rights;
import io.trainyard.desktop.cluster.ClusterAddress;
import io.trainyard.desktop.cluster.ClusterConnection;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.cluster.ConnectionState;
import io.trainyard.desktop.live.LogBuffer;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.SimpleObjectProperty;

/** A connection whose runs are set by the test. */
public final class FakeConnection implements ClusterConnection {
  /** For tests that ask no cluster. */
  public static final FakeConnection NONE =
      new FakeConnection(
          new TrainyardClient(ClientConfig.of(List.of(URI.create("http://127.0.0.1:1")), "token")));

  private final TrainyardClient client;
  private final SimpleObjectProperty<ConnectionState> connectionState =
      new SimpleObjectProperty<>(new ConnectionState.Connected("test", Instant.EPOCH));
  private final SimpleObjectProperty<ClusterSnapshot> clusterSnapshot =
      new SimpleObjectProperty<>(ClusterSnapshot.EMPTY);
  final List<RunView> learned = new ArrayList<>();

  public FakeConnection(TrainyardClient client) {
    this.client = client;
  }

  public void setState(ConnectionState state) {
    connectionState.set(state);
  }

  public void setRuns(RunView... runs) {
    setRunsFor(ClusterSnapshot.HOST, runs);
  }

  public void setRunsFor(Rights me, RunView... runs) {
    setSnapshot(
        new ClusterSnapshot(
            null, null, List.of(runs), List.of(), DatasetNames.NONE, Instant.now(), me));
  }

  public void setSnapshot(ClusterSnapshot snapshot) {
    clusterSnapshot.set(snapshot);
  }

  @Override
  public ReadOnlyObjectProperty<ConnectionState> state() {
    return connectionState;
  }

  @Override
  public ReadOnlyObjectProperty<ClusterSnapshot> snapshot() {
    return clusterSnapshot;
  }

  @Override
  public TrainyardClient client() {
    return client;
  }

  @Override
  public Optional<ClusterAddress> address() {
    return Optional.empty();
  }

  @Override
  public LogBuffer log() {
    return new LogBuffer();
  }

  @Override
  public void updateRun(RunView run) {
    learned.add(run);
  }

  @Override
  public void refresh() {
    // The test sets the runs.
  }
}
