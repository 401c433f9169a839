package io.trainyard.desktop.page.home;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.RunProgress;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.CutOffTexts;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.SampleRecords;
import io.trainyard.desktop.page.SampleRuns;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.page.run.TestMaster;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import javafx.event.Event;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.StackPane;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HomePageTest {
  @TempDir Path folder;

  private final FakeWindow window = new FakeWindow();
  private final TestMaster master = new TestMaster();
  private final FakeConnection cluster = new FakeConnection(master.client());
  private HomePage page;
  private Scene scene;

  @BeforeAll
  static void toolkit() throws Exception {
    WindowThread.start();
  }

  @BeforeEach
  @SuppressWarnings("NullAway.Init") // Initialized on the JavaFX thread.
  void open() throws Exception {
    WindowThread.get(() -> {
      page = new HomePage(window.context(cluster, folder));
      scene = new Scene(new StackPane(page.node()), 1072, 716);
      scene.getRoot().applyCss(); // A scroll pane creates its content here.
      page.onShown();
      return page;
    });
  }

  @AfterEach
  void close() throws Exception {
    WindowThread.get(() -> {
      page.close();
      return page;
    });
    master.close();
  }

  @Test
  void linksToAllRunsWhenSomeHaveNoCard() throws Exception {
    Hyperlink more = (Hyperlink) WindowThread.get(() -> tell(running(3)).lookup("#more-active"));
    assertThat(more.isVisible()).isFalse();

    WindowThread.get(() -> tell(running(5)));
    WindowThread.get(() -> {
      more.fire();
      return more;
    });

    assertThat(more.isVisible()).isTrue();
    assertThat(more.getText()).startsWith("and 2 more");
    assertThat(window.opened()).containsExactly("MODELS");
  }

  @Test
  void aCardShowsTheReportedLossUntilTheMetricsAreLoaded() throws Exception {
    RunProgress progress =
        SampleRecords.runProgress(
            "a", 1, RunProgress.Phase.TRAINING, 2, 9, 800, 4_000, 0.125, 3_500.0, null);
    RunView run = SampleRuns.run("a", RunState.RUNNING, json -> json.putPOJO("progress", progress));

    List<String> texts =
        WindowThread.get(() ->
            tell(run).lookupAll(".label").stream()
                .map(label -> ((Label) label).getText())
                .toList());

    assertThat(texts).contains("0.125", "3,500");
  }

  @Test
  void aLineStaysWhileOtherRunsChangeSoThatNoClickIsLost() throws Exception {
    RunView run = SampleRuns.estimated("a", 0.912, 0.85);

    Node line = WindowThread.get(() -> tell(run).lookup("#a"));

    assertThat(WindowThread.get(() -> tell(run, SampleRuns.run("b", RunState.QUEUED)).lookup("#a")))
        .isNotNull()
        .isSameAs(line);
  }

  @Test
  void anEndedRunShowsItsEstimate() throws Exception {
    RunView run = SampleRuns.estimated("a", 0.912, 0.85);

    assertThat(WindowThread.get(() -> tell(run).lookupAll(".label")))
        .extracting(label -> ((Label) label).getText())
        .contains("91 %");
  }

  @Test
  void aNarrowPageHasOneCardLess() throws Exception {
    Hyperlink more =
        (Hyperlink)
            WindowThread.get(() -> {
              tell(running(3));
              scene.getRoot().resize(760, 500);
              scene.getRoot().layout();
              return scene.lookup("#more-active");
            });

    assertThat(more.isVisible()).isTrue();
    assertThat(more.getText()).startsWith("and 1 more");
  }

  @Test
  void opensAQueuedOrFinishedRunWithEnterAfterAnUpdate() throws Exception {
    RunView[] runs = {
      SampleRuns.run("queued", RunState.QUEUED), SampleRuns.run("ended", RunState.SUCCEEDED)
    };
    for (String id : new String[] {"queued", "ended"}) {
      Node focused =
          WindowThread.get(() -> {
            tell(runs).lookup("#" + id).requestFocus();
            tell(runs);
            return scene.getFocusOwner();
          });
      assertThat(focused.getScene()).isSameAs(scene);
      WindowThread.get(() -> enter(focused));
    }

    assertThat(window.opened()).containsExactly("queued", "ended");
  }

  @Test
  void theDropZoneStaysAndALongNameIsWhole() throws Exception {
    RunView run =
        SampleRuns.run(
            "a",
            RunState.SUCCEEDED,
            json -> json.put("name", "flowers-of-the-botanical-garden-mlp-12"));

    List<String> cutOff =
        WindowThread.get(() -> {
          tell(run).applyCss();
          scene.getRoot().layout();
          assertThat(scene.lookup(".invitation").isVisible()).isTrue();
          return CutOffTexts.in(scene.getRoot());
        });

    assertThat(cutOff).isEmpty();
  }

  private Node tell(RunView... runs) {
    cluster.setRuns(runs);
    return page.node();
  }

  private static String enter(Node on) {
    Event.fireEvent(
        on, new KeyEvent(KeyEvent.KEY_PRESSED, "", "", KeyCode.ENTER, false, false, false, false));
    return on.getId();
  }

  private static RunView[] running(int count) {
    return IntStream.range(0, count)
        .mapToObj(number -> SampleRuns.run("run-" + number, RunState.RUNNING))
        .toArray(RunView[]::new);
  }
}
