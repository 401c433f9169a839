package io.trainyard.desktop.shared.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.kind.picture.DrawingPad;
import io.trainyard.desktop.kind.picture.HandDrawing;
import io.trainyard.desktop.kind.picture.HandDrawing.Point;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.SampleRuns;
import io.trainyard.desktop.theme.StyleSheets;
import io.trainyard.desktop.theme.Theme;
import java.nio.file.Path;
import java.util.List;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SideBySideTest {
  @TempDir Path folder;
  private final FakeModelApi api = new FakeModelApi();
  private final FakeWindow window = new FakeWindow();

  @Test
  void eachModelAnswersOneDrawingAndOnlyThatWithAnEncoderShowsSimilarPictures() throws Exception {
    WindowThread.start();
    RunView encoded =
        SampleRuns.run(
            "encoded",
            RunState.SUCCEEDED,
            json -> json.withObject("/hyperparameters").put("encoder", "dinov2-small"));

    List<String> words =
        WindowThread.get(() -> {
          TryPane pane = new TryPane(window.withoutDataset(folder), api);
          StyleSheets.apply(new Scene(pane, 1072, 600), Theme.LIGHT);
          pane.show(List.of(encoded, FakeModelApi.learning("live", ModelType.CNN, 1, 400L)));
          window.tasks().doAll();
          ((DrawingPad) pane.lookup(".drawing-pad"))
              .setDrawing(
                  HandDrawing.EMPTY
                      .withNewStroke(new Point(0.3, 0.3))
                      .withLineTo(new Point(0.5, 0.8)));
          window.tasks().doAll();
          pane.applyCss();
          return pane.lookupAll(".label").stream().map(label -> ((Label) label).getText()).toList();
        });

    assertThat(words)
        .containsOnlyOnce("Similar training pictures", "rose", "tulip", "daisy")
        .anyMatch(word -> word.contains("Checkpoint at iteration"));
    assertThat(api.requests).filteredOn(asked -> asked.startsWith("predict")).hasSize(2);
  }
}
