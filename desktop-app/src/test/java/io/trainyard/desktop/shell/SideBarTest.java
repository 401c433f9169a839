package io.trainyard.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.client.DatasetNames;
import io.trainyard.contract.cluster.ClusterView;
import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.cluster.WorkerView;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.page.run.TestMaster;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.layout.Pane;
import javafx.scene.layout.StackPane;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SideBarTest {
  @TempDir Path folder;

  @BeforeAll
  static void toolkit() throws Exception {
    WindowThread.start();
  }

  @Test
  void isUpOnlyIfAllWorkersAre() throws Exception {
    assertThat(textsWith("UP", "UP")).contains("Up", "2 workers");
    assertThat(textsWith("UP", "LOST")).contains("Degraded", "Problem with w");
  }

  /** The texts of the side bar if the workers have these states. */
  private List<String> textsWith(String... states) throws Exception {
    List<WorkerView> workers =
        Stream.of(states)
            .map(s ->
                new WorkerView(
                    s, "w", "a", "cpu", 1, 1, List.of(), Instant.EPOCH, null, null, null))
            .toList();
    Health health =
        new Health(Health.State.UP, "master-1", "master", "1", 1, List.of(), null, null);
    ClusterView cluster = new ClusterView("UP", "1", health, workers, List.of(), 0, 0);
    try (TestMaster master = new TestMaster()) {
      FakeConnection connection = new FakeConnection(master.client());
      connection.setSnapshot(
          new ClusterSnapshot(
              cluster,
              null,
              List.of(),
              List.of(),
              DatasetNames.NONE,
              Instant.EPOCH,
              ClusterSnapshot.HOST));
      return WindowThread.get(() -> {
        try (SideBar bar = new SideBar(new FakeWindow().context(connection, folder), new Pane())) {
          Scene scene = new Scene(new StackPane(bar));
          scene.getRoot().applyCss();
          return bar.lookupAll(".label").stream().map(label -> ((Label) label).getText()).toList();
        }
      });
    }
  }
}
