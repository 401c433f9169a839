package io.trainyard.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.javafx.css.StyleManager;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.cluster.ComposeControl;
import io.trainyard.desktop.cluster.LocalClusterControl;
import io.trainyard.desktop.context.PageName;
import io.trainyard.desktop.control.KeyboardFocus;
import io.trainyard.desktop.preferences.SavedCluster;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.theme.StyleSheets;
import io.trainyard.desktop.theme.Theme;
import io.trainyard.localcluster.home.TrainyardHome;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCodeCombination;
import javafx.scene.input.KeyCombination;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;

/** The main window without a cluster, on a virtual screen. */
class MainWindowTest {
  private static final Duration LIMIT = Duration.ofMinutes(1);

  @TempDir Path home;

  private final FxRobot robot = new FxRobot();
  private ApplicationSession session;
  private Stage stage;
  private MainWindow window;

  @BeforeAll
  static void startToolkit() throws Exception {
    WindowThread.start();
  }

  @BeforeEach
  @SuppressWarnings("NullAway.Init") // Set on the JavaFX thread before this method returns.
  void open() throws Exception {
    WindowThread.get(() -> {
      StyleSheets.loadFonts();
      Map<String, String> environment = Map.of("TRAINYARD_HOME", home.toString());
      LocalClusterControl local = new LocalClusterControl(TrainyardHome.open(home), environment);
      session = ApplicationSession.open(environment, local, page -> {});
      stage = new Stage();
      window = new MainWindow(stage, session);
      window.show();
      return window;
    });
  }

  @AfterEach
  void end() throws Exception {
    WindowThread.get(() -> {
      window.close();
      stage.close();
      session.close();
      return stage;
    });
  }

  @Test
  void offersTheStartAfterTheFirstPollAndLeavesTheClustersToServices() throws Exception {
    assertThat(WindowThread.get(() -> node("#open-services"))).isNull();

    session.connection().start();

    await().atMost(LIMIT).until(() -> WindowThread.get(() -> node("#open-services") != null));
    assertThat(WindowThread.get(() -> offers("#start-local"))).isTrue();
    assertThat(WindowThread.get(() -> offers("#example-table"))).isFalse();
    assertThat(WindowThread.get(() -> offers("#start-docker"))).isFalse();

    WindowThread.get(() -> {
      ((Hyperlink) node("#open-services")).fire();
      return window;
    });
    assertThat(WindowThread.get(() -> offers("#start-docker"))).isTrue();
    assertThat(WindowThread.get(() -> node("#start-local").isFocused())).isTrue();
  }

  @Test
  void theContentInTheFormerLanguageNoLongerFollowsTheConnection() throws Exception {
    Node former =
        WindowThread.get(() -> {
          Node shown = window.layout().node();
          Language other =
              ApplicationSession.language(session.preferences().get()) == Language.GERMAN
                  ? Language.ENGLISH
                  : Language.GERMAN;
          session.preferences().change(now -> now.withLanguage(other));
          return shown;
        });

    session.connection().start();
    await().atMost(LIMIT).until(() -> WindowThread.get(() -> node("#open-services") != null));

    assertThat(WindowThread.get(() -> window.layout().node())).isNotSameAs(former);
    assertThat(WindowThread.get(() -> former.lookup(".unanswered"))).isNotNull();
  }

  @Test
  void showsNoActionsOfAPageThatNeedsACluster() throws Exception {
    session.connection().start();
    await().atMost(LIMIT).until(() -> WindowThread.get(() -> node("#open-services") != null));

    assertThat(WindowThread.get(() -> node("#new-training"))).isNull();
  }

  @Test
  void offersOtherClustersWhileTheSelectedOneIsStopped() throws Exception {
    SavedCluster stopped = new SavedCluster(ComposeControl.NAME, "http://127.0.0.1:1", "token");
    WindowThread.get(() -> {
      session.preferences().change(now -> now.withClusterInUse(stopped));
      return stopped;
    });
    session.connection().start();
    await().atMost(LIMIT).until(() -> WindowThread.get(() -> offers("#start-docker-again")));

    WindowThread.get(() -> {
      ((Button) node("#use-this-computer")).fire();
      return stopped;
    });

    await().atMost(LIMIT).until(() -> WindowThread.get(() -> node("#open-services") != null));
    assertThat(session.preferences().get().clusters()).containsExactly(stopped);
  }

  @Test
  void everyPageOpensInBothThemesWithoutStyleWarnings() throws Exception {
    StyleManager.errorsProperty().clear();
    for (Theme theme : Theme.values()) {
      for (PageName page : PageName.values()) {
        WindowThread.get(() -> {
          session.activeTheme().theme().set(theme);
          window.layout().open(page);
          stage.getScene().getRoot().applyCss();
          stage.getScene().getRoot().layout();
          return page;
        });
      }
    }
    assertThat(StyleManager.errorsProperty()).isEmpty();
  }

  @Test
  void theServicesPageMovesTheFocusToTheStartButtonWhenNoClusterIsFound() throws Exception {
    WindowThread.get(() -> {
      window.layout().open(PageName.SERVICES);
      return window;
    });
    assertThat(WindowThread.get(() -> node("#cluster-log").isFocused())).isTrue();

    session.connection().start();

    await()
        .atMost(LIMIT)
        .until(() ->
            WindowThread.get(() -> offers("#start-local") && node("#start-local").isFocused()));
  }

  @Test
  void appliesANewLanguageAtOnce() throws Exception {
    robot.clickOn("#page-settings");
    assertThat(WindowThread.get(() -> window.layout().currentPage())).isEqualTo(PageName.SETTINGS);

    WindowThread.get(() -> {
      session.preferences().change(settings -> settings.withLanguage(Language.GERMAN));
      return true;
    });

    assertThat(WindowThread.get(() -> node("#page-settings").getAccessibleText()))
        .isEqualTo("Einstellungen");
  }

  @Test
  void openingAPageByShortcutClosesTheSearch() throws Exception {
    WindowThread.get(() -> press(KeyCode.K));
    assertThat(WindowThread.get(() -> node(".search-overlay").isVisible())).isTrue();

    WindowThread.get(() -> press(KeyCode.DIGIT2));

    assertThat(WindowThread.get(() -> node(".search-overlay").isVisible())).isFalse();
  }

  @Test
  void escapeClosesTheSearchAndReturnsTheFocus() throws Exception {
    WindowThread.get(() -> press(KeyCode.COMMA));
    Node before = WindowThread.get(() -> stage.getScene().getFocusOwner());
    WindowThread.get(() -> press(KeyCode.K));

    robot.push(KeyCode.ESCAPE);

    assertThat(WindowThread.get(() -> node(".search-overlay").isVisible())).isFalse();
    assertThat(WindowThread.get(() -> stage.getScene().getFocusOwner())).isSameAs(before);
  }

  @Test
  void openingAPageByShortcutMovesTheFocusIntoIt() throws Exception {
    boolean inSideBar =
        WindowThread.get(() -> {
          press(KeyCode.COMMA);
          return KeyboardFocus.isWithin(node(".side-bar"));
        });

    assertThat(inSideBar).isFalse();
    assertThat(WindowThread.get(() -> stage.getScene().getFocusOwner())).isNotNull();
  }

  private KeyCode press(KeyCode key) {
    KeyCombination keys = new KeyCodeCombination(key, KeyCombination.SHORTCUT_DOWN);
    Objects.requireNonNull(stage.getScene().getAccelerators().get(keys)).run();
    return key;
  }

  private boolean offers(String selector) {
    Node node = node(selector);
    return node != null && node.isVisible();
  }

  private Node node(String selector) {
    return stage.getScene().lookup(selector);
  }
}
