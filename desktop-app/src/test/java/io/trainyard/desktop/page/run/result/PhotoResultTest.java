package io.trainyard.desktop.page.run.result;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.score.AssessedItem;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.ClassFigures;
import io.trainyard.contract.score.ItemPage;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.SamplePhotos;
import io.trainyard.desktop.page.SampleRuns;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.page.run.TestMaster;
import io.trainyard.desktop.shared.change.DatasetChanges;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.theme.StyleSheets;
import io.trainyard.desktop.theme.Theme;
import java.nio.file.Path;
import java.util.List;
import javafx.scene.Scene;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PhotoResultTest {
  @TempDir Path folder;

  private final FakeWindow window = new FakeWindow();

  @ParameterizedTest
  @EnumSource(Language.class)
  void opensWithPhotosOfEachClass(Language language) throws Exception {
    WindowThread.start();
    AssessedItem.Place place =
        new AssessedItem.Place("test", 3, ItemSample.picture("glass", SamplePhotos.png(1)));
    AssessedItem mistake = new AssessedItem(place, "glass", "metal", 0.97, List.of(), null);
    Assessment assessment =
        Assessment.withoutVerdict(
            null,
            List.of(),
            List.of(
                new ClassFigures("glass", 20, 18, 18, 1.0, 0.9, null, null, null),
                new ClassFigures("metal", 20, 20, 22, 0.91, 1.0, null, null, null)),
            null,
            List.of(),
            List.of(),
            new ItemPage(2, List.of(mistake, mistake)),
            ItemPage.EMPTY,
            List.of());
    try (TestMaster master = new TestMaster()) {
      master
          .on("/api/v1/models/a/assessment", assessment)
          .on("/api/v1/datasets/id/samples", SamplePhotos.of("glass", "metal"));
      WindowThread.get(() -> {
        ResultView view =
            new ResultView(
                new DatasetChanges(
                    window.context(language, new FakeConnection(master.client()), folder)),
                () -> {});
        StyleSheets.apply(new Scene(view, 768, 480), Theme.LIGHT);
        view.show(SampleRuns.run("a", RunState.SUCCEEDED, run -> run.put("datasetId", "id")));
        window.tasks().doAll();
        view.applyCss();
        view.layout();
        assertThat(view.lookupAll(".image-view")).hasSize(20);
        return view;
      });
    }
  }
}
