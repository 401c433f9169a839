package io.trainyard.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.client.DatasetNames;
import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.cluster.ClusterView;
import io.trainyard.contract.codec.Json;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.cluster.ConnectionState;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.page.run.TestMaster;
import io.trainyard.localcluster.Topology;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WaitingActionTest {
  @Test
  void startsOneClusterAndActsOnceWhenItAnswers() throws IOException {
    try (TestMaster master = new TestMaster()) {
      List<String> done = new ArrayList<>();
      FakeConnection connection = new FakeConnection(master.client());
      connection.setState(
          new ConnectionState.NoCluster(Topology.embedded(), /* starting= */ false));
      WaitingAction waiting = new WaitingAction(connection, () -> done.add("start"));

      waiting.set(() -> done.add("upload"));
      waiting.proceed();
      waiting.proceed();
      connection.setState(new ConnectionState.Connecting("test"));
      waiting.proceed();
      assertThat(done).containsExactly("start");

      ClusterView cluster =
          Json.read(Golden.answer(Route.CLUSTER).orElseThrow(), ClusterView.class);
      connection.setSnapshot(
          new ClusterSnapshot(
              cluster,
              null,
              List.of(),
              List.of(),
              DatasetNames.NONE,
              Instant.EPOCH,
              ClusterSnapshot.HOST));
      waiting.proceed();
      waiting.proceed();
      assertThat(done).containsExactly("start", "upload");
    }
  }
}
