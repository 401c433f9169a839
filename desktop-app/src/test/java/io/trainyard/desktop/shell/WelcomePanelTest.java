package io.trainyard.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.desktop.cluster.ComposeControl;
import io.trainyard.desktop.cluster.LocalClusterControl;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.PageContext;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.page.run.TestMaster;
import io.trainyard.localcluster.home.TrainyardHome;
import java.nio.file.Path;
import java.util.Map;
import javafx.scene.control.Button;
import javafx.scene.control.ScrollPane;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxToolkit;
import org.testfx.util.WaitForAsyncUtils;

/** The panel with tasks that never run. */
class WelcomePanelTest {
  @TempDir Path folder;

  private final FakeWindow window = new FakeWindow();

  @BeforeAll
  static void startToolkit() throws Exception {
    FxToolkit.registerPrimaryStage();
  }

  @Test
  void aCancelledStartCanBeRepeated() throws Exception {
    try (TestMaster master = new TestMaster()) {
      WaitForAsyncUtils.asyncFx(() -> startAndCancel(welcome(master))).get();
    }
  }

  private void startAndCancel(WelcomePanel welcome) {
    ScrollPane page = (ScrollPane) welcome.node();
    ((Button) page.getContent().lookup("#start-cluster")).fire();
    assertThat(welcome.isBusy()).isTrue();
    assertThat(page.getContent().lookup("#java-progress"))
        .as("added before the task runs, which must not touch the scene")
        .isNotNull();

    window.tasks().tasks().listed().get(0).cancel();

    assertThat(welcome.isBusy()).isFalse();
    assertThat(page.getContent().lookup("#start-cluster")).isNotNull();
  }

  private WelcomePanel welcome(TestMaster master) {
    PageContext context = window.context(new FakeConnection(master.client()), folder);
    TrainyardHome home = TrainyardHome.open(folder);
    return new WelcomePanel(
        context,
        new LocalClusterControl(home, Map.of()),
        new ComposeControl(home, Map.of()),
        () -> {});
  }
}
