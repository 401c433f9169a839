package io.trainyard.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.trainyard.desktop.CutOffTexts;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.cluster.ComposeControl;
import io.trainyard.desktop.cluster.LocalClusterControl;
import io.trainyard.desktop.cluster.StartIntent;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.SamplePhotos;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.page.run.TestMaster;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.StyleSheets;
import io.trainyard.desktop.theme.Theme;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.home.TrainyardHome;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.image.ImageView;
import javafx.scene.layout.StackPane;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The panel in the smallest window. A start that runs fails at once, on an invalid port. */
class WelcomePanelTest {
  @TempDir Path folder;

  private final FakeWindow window = new FakeWindow();
  private final TestMaster master = new TestMaster();
  private final StackPane root = new StackPane();
  private volatile Instant now = Instant.EPOCH;

  @BeforeAll
  static void startToolkit() throws Exception {
    WindowThread.start();
  }

  @AfterEach
  void close() {
    master.close();
  }

  @Test
  void aCancelledStartIsOfferedAgain() throws Exception {
    WelcomePanel welcome = open(Language.ENGLISH);
    after(() -> welcome.showData("mnist", List.of()));
    assertThat(after(() -> welcome.start(StartIntent.HOME))).contains("mnist", "Getting ready…");
    assertThat(welcome.isBusy()).isTrue();

    assertThat(after(() -> window.tasks().tasks().listed().get(0).cancel()))
        .contains("Trainyard is stopped")
        .doesNotContain("mnist", "Getting ready…");
    assertThat(welcome.isBusy()).isFalse();
    assertThat(welcome.awaitsAnswer()).isFalse();
  }

  @Test
  void aFailedStartKeepsTheDataAndCanBeRepeated() throws Exception {
    WelcomePanel welcome = open(Language.ENGLISH);
    after(() -> welcome.showData("mnist", List.of()));
    after(() -> welcome.start(StartIntent.HOME));

    assertThat(after(window.tasks()::doAll))
        .contains("mnist")
        .anyMatch(text -> text.contains("is not valid"))
        .doesNotContain("Getting ready…");
    assertThat(root.lookup("#open-services")).isNotNull();

    assertThat(after(() -> ((Button) root.lookup("#start-again")).fire()))
        .contains("mnist", "Getting ready…");
    after(welcome::clear);
  }

  @Test
  void aStoppedClusterIsNotTakenForANewHome() throws Exception {
    WelcomePanel welcome = open(Language.ENGLISH);

    assertThat(after(() -> welcome.stopped(Topology.standard())))
        .contains("The cluster on this computer is stopped")
        .anyMatch(text -> text.contains("models are kept"))
        .noneMatch(text -> text.contains("Drop"));
    assertThat(root.lookup("#start-local")).isNotNull();
  }

  @Test
  void theReasonOfAFailedSwitchStaysWhileTheOldModeAnswers() throws Exception {
    WelcomePanel welcome = open(Language.ENGLISH);
    after(() -> welcome.start(StartIntent.CLUSTER));
    after(window.tasks()::doAll);

    assertThat(after(welcome::connected)).anyMatch(text -> text.contains("is not valid"));
    assertThat(welcome.showsFailedSwitch()).isTrue();

    after(() -> ((Button) root.lookup("#start-back")).fire());
    assertThat(welcome.showsFailedSwitch()).isFalse();
  }

  @ParameterizedTest
  @EnumSource(Language.class)
  void keepsTheFolderInViewAndSaysWhenTheStartIsSlow(Language language) throws Exception {
    for (String name : List.of("cardboard", "glass", "metal", "paper")) {
      Path photos = Files.createDirectories(folder.resolve("trash").resolve(name));
      for (int i = 0; i < 6; i++) {
        Files.write(photos.resolve(i + ".png"), SamplePhotos.png(i));
      }
    }
    Translations texts = new Translations(language);
    WelcomePanel welcome = open(language);
    after(() -> welcome.showData("trash", List.of(folder.resolve("trash"))));
    after(window.tasks()::doAll);

    assertThat(after(() -> welcome.start(StartIntent.HOME)))
        .contains("trash", "glass", texts.get("welcome.gettingReady"))
        .contains(texts.get("welcome.files", 6), texts.get("welcome.moreFolders", 1))
        .doesNotContain(texts.get("welcome.slow"), texts.get("datasets.invite"));
    assertThat(root.lookupAll(".image-view"))
        .hasSize(15)
        .allMatch(view -> ((ImageView) view).getImage() != null);

    now = now.plusSeconds(61);
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> after(() -> {}).contains(texts.get("welcome.slow")));
    assertThat(WindowThread.get(() -> CutOffTexts.in(root))).isEmpty();
    after(welcome::clear);
  }

  @Test
  void showsTheFirstLinesOfATableButNotOfAnArchive() throws Exception {
    Path table = Files.writeString(folder.resolve("flats.csv"), "area,price\n50,9\n");
    Path archive = Files.writeString(folder.resolve("flats.zip"), "PK\0\0");
    WelcomePanel welcome = open(Language.ENGLISH);

    after(() -> welcome.showData("flats.csv", List.of(table)));
    assertThat(after(window.tasks()::doAll)).contains("area,price", "50,9");

    after(() -> welcome.showData("flats.zip", List.of(archive)));
    assertThat(after(window.tasks()::doAll))
        .contains("flats.zip")
        .noneMatch(text -> text.startsWith("PK"));
  }

  private List<String> after(Runnable action) throws Exception {
    return WindowThread.get(() -> {
      action.run();
      for (int i = 0; i < 3; i++) {
        root.applyCss();
        root.layout();
      }
      return root.lookupAll(".label").stream().map(label -> ((Label) label).getText()).toList();
    });
  }

  private WelcomePanel open(Language language) throws Exception {
    PageContext usual = window.context(language, new FakeConnection(master.client()), folder);
    PageContext context =
        new PageContext(
            usual.connection(),
            window,
            usual.tasks(),
            usual.texts(),
            usual.preferences(),
            usual.activeTheme(),
            window,
            window,
            new SetClock(),
            usual.computer());
    TrainyardHome home = TrainyardHome.open(folder);
    return WindowThread.get(() -> {
      WelcomePanel welcome =
          new WelcomePanel(
              context,
              new LocalClusterControl(home, Map.of("TRAINYARD_PORTS", "wrong")),
              new ComposeControl(home, Map.of()),
              () -> {});
      root.getChildren().add(welcome);
      StyleSheets.loadFonts();
      StyleSheets.apply(new Scene(root, 1022 - 208, 640 - 84), Theme.LIGHT);
      return welcome;
    });
  }

  private final class SetClock extends Clock {
    @Override
    public Instant instant() {
      return now;
    }

    @Override
    public ZoneId getZone() {
      return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
      return this;
    }
  }
}
