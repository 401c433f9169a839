package io.trainyard.desktop.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.RunState;
import io.trainyard.desktop.CutOffTexts;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.page.home.HomePage;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.page.run.TestMaster;
import io.trainyard.desktop.page.runs.RunsPage;
import io.trainyard.desktop.page.training.NewTrainingPage;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.theme.StyleSheets;
import io.trainyard.desktop.theme.Theme;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import javafx.scene.Scene;
import javafx.scene.layout.StackPane;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Lays out pages as in the smallest window, without the bars around them. */
class SmallWindowTest {
  private static final double WIDTH = 1022 - 208;
  private static final double HEIGHT = 640 - 84;

  @TempDir Path folder;

  private final FakeWindow window = new FakeWindow();

  @BeforeAll
  static void toolkit() throws Exception {
    WindowThread.start();
    WindowThread.get(() -> {
      StyleSheets.loadFonts();
      return true;
    });
  }

  @ParameterizedTest
  @EnumSource(Language.class)
  void cutsNoTextOff(Language language) throws Exception {
    try (TestMaster master = new TestMaster()) {
      FakeConnection cluster = new FakeConnection(master.client());
      cluster.setRuns(
          SampleRuns.run("running", RunState.RUNNING),
          SampleRuns.run("queued", RunState.QUEUED),
          SampleRuns.run("ended", RunState.SUCCEEDED));
      PageContext context = window.context(language, cluster, folder);
      List<String> cutOff = new ArrayList<>();
      for (Function<PageContext, Page> page :
          List.<Function<PageContext, Page>>of(
              HomePage::new, RunsPage::new, NewTrainingPage::new)) {
        cutOff.addAll(WindowThread.get(() -> cutOff(page.apply(context))));
      }

      assertThat(cutOff).isEmpty();
    }
  }

  private static List<String> cutOff(Page page) {
    StackPane root = new StackPane(page.node());
    StyleSheets.apply(new Scene(root, WIDTH, HEIGHT), Theme.LIGHT);
    page.onShown();
    // The first layout tells the page its width.
    for (int i = 0; i < 3; i++) {
      root.applyCss();
      root.layout();
    }
    List<String> found = CutOffTexts.in(root);
    page.close();
    return found;
  }
}
