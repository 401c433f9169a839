package io.trainyard.desktop.page.result;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.score.AssessedItem;
import io.trainyard.contract.score.ItemPage;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.PageContext;
import io.trainyard.desktop.page.change.DatasetChanges;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.page.run.TestMaster;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import javafx.scene.control.Label;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RankedItemsViewTest {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "168, 24 of 168 mistakes, Only 100 can be shown.",
    "100, 24 of 100 mistakes, the worst first.",
    "0, The 24 worst answers, did not learn."
  })
  void countsAllMistakesAndNotOnlyTheStoredOnes(long all, String start, String end)
      throws Exception {
    AssessedItem item =
        new AssessedItem(new AssessedItem.Place("test", 3, null), "yes", "no", 0.97, List.of());
    WindowThread.start();
    try (TestMaster master = new TestMaster()) {
      PageContext context = new FakeWindow().context(new FakeConnection(master.client()), folder);

      String sentence =
          WindowThread.get(
              () -> {
                RankedItemsView view =
                    new RankedItemsView(
                        new ResultViewModel(context), new DatasetChanges(context), "mistakes");
                view.show(new ItemPage(100, Collections.nCopies(24, item)), all);
                return ((Label) view.node().lookup(".caption")).getText();
              });

      assertThat(sentence).startsWith(start).endsWith(end);
    }
  }
}
