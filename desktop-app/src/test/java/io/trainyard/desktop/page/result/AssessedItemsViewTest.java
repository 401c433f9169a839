package io.trainyard.desktop.page.result;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.score.AssessedItem;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.kind.recording.RecordingPlot;
import io.trainyard.desktop.page.FakeWindow;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.Scene;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AssessedItemsViewTest {
  @TempDir Path folder;

  @Test
  void drawsAMistakenRecordingWithItsFile() throws Exception {
    WindowThread.start();
    String json =
        """
        {"label": "walking", "values": ["0 to 1"], "file": "walking/7.csv",
         "recording": {"channels": ["x"], "steps": 3, "values": [[0, 1, 0]]}}
        """;
    ItemSample sample = Json.read(json.getBytes(StandardCharsets.UTF_8), ItemSample.class);
    AssessedItem item =
        new AssessedItem(
            new AssessedItem.Place("test", 0, sample), "walking", "running", null, List.of());

    Node picture =
        WindowThread.get(
            () -> {
              AssessedItemsView view =
                  new AssessedItemsView(new FakeWindow().withoutDataset(folder), "");
              view.show("", List.of(item));
              new Scene(view).getRoot().applyCss();
              return view.lookup(".assessed-picture");
            });

    assertThat(picture.getAccessibleText()).isEqualTo("walking walking/7.csv");
    assertThat(((Parent) picture).getChildrenUnmodifiable())
        .singleElement()
        .isInstanceOf(RecordingPlot.class);
  }
}
