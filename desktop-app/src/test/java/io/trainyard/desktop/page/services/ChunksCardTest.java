package io.trainyard.desktop.page.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.client.DatasetNames;
import io.trainyard.contract.dataset.ChunkMap;
import io.trainyard.contract.dataset.ChunkMap.ChunkPlace;
import io.trainyard.contract.dataset.ChunkMap.Part;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.page.run.TestMaster;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChunksCardTest {
  private static final String ROUTE = "/api/v1/datasets/homes/chunks";
  private static final ChunkPlace CHUNK = new ChunkPlace("a", Part.TRAINING, 2, 1, 1, true);

  private final FakeWindow window = new FakeWindow();

  @Test
  void asksAgainOnlyWhenTheLastRequestHasEnded(@TempDir Path folder) throws Exception {
    WindowThread.start();
    try (TestMaster master =
        new TestMaster().on(ROUTE, new ChunkMap("id", 1, true, List.of(CHUNK)))) {
      FakeConnection connection = new FakeConnection(master.client());
      DatasetNames names = DatasetNames.of(Map.of("id", "homes"));
      connection.setSnapshot(
          new ClusterSnapshot(
              null, null, List.of(), List.of(), names, Instant.EPOCH, ClusterSnapshot.HOST));
      ChunksCard card = WindowThread.get(() -> new ChunksCard(window.context(connection, folder)));

      WindowThread.get(() -> refreshThreeTimes(card));
      assertThat(master.requests()).containsExactly("GET " + ROUTE);

      assertThat(WindowThread.get(() -> refreshThreeTimes(card))).isEqualTo("1 chunk");
      assertThat(master.requests()).hasSize(2);
    }
  }

  private String refreshThreeTimes(ChunksCard card) {
    for (int i = 0; i < 3; i++) {
      card.refresh();
    }
    window.tasks().doAll();
    return card.note().getText();
  }
}
