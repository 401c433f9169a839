package io.trainyard.desktop.page.run.result;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.ClassFigures;
import io.trainyard.contract.score.ItemPage;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.label.LabelPresenters;
import io.trainyard.desktop.page.FakeWindow;
import java.nio.file.Path;
import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClassFiguresViewTest {
  @TempDir Path folder;

  @Test
  void aTagHasItsThresholdAndConfidence() throws Exception {
    WindowThread.start();
    List<String> words =
        WindowThread.get(() -> {
          ClassFiguresView view = new ClassFiguresView(new FakeWindow().withoutDataset(folder));
          ClassFigures red =
              new ClassFigures("red", 10, 8, 16, 0.5, 0.8, null, null, null).ofTag(0.37, 0.61);
          ItemPage none = ItemPage.of(List.of());
          view.show(
              Assessment.withoutVerdict(
                  null, List.of(), List.of(red), null, List.of(), List.of(), none, none, List.of()),
              List.of(),
              LabelPresenters.of(LabelKind.TAGS));
          return ((ScrollPane) view)
              .getContent().lookupAll(".label").stream()
                  .map(label -> ((Label) label).getText())
                  .toList();
        });

    assertThat(words)
        .contains("Tag", "Threshold", "Confidence")
        .anyMatch(word -> word.startsWith("37"));
  }
}
