package io.trainyard.desktop.page.search;

import io.trainyard.client.DatasetNames;
import io.trainyard.contract.search.SearchState;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.page.run.TestMaster;
import io.trainyard.desktop.preferences.DesktopSettingsStore;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.ActiveTheme;
import io.trainyard.desktop.theme.StyleSheets;
import io.trainyard.desktop.theme.Theme;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import javafx.embed.swing.SwingFXUtils;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.stage.Stage;
import javax.imageio.ImageIO;

/**
 * Saves pictures of the page with example searches, to look at: {@code main(folder)}. Needs a
 * display.
 */
final class SearchPagePictures {
  private static final List<int[]> SIZES = List.of(new int[] {1022, 640}, new int[] {1440, 900});

  private final Path folder;
  private final Theme theme;
  private final Language language;
  private final int[] size;
  private final FakeWindow window = new FakeWindow();
  private final FakeSearchApi api = new FakeSearchApi();
  private final FakeConnection cluster;
  private final SearchPage page;
  private final Scene scene;

  private SearchPagePictures(
      Path folder, Theme theme, Language language, int[] size, TestMaster master) {
    this.folder = folder;
    this.theme = theme;
    this.language = language;
    this.size = size;
    this.cluster = new FakeConnection(master.client());
    this.page = new SearchPage(context(cluster), api);
    this.scene = new Scene(frame(), size[0], size[1]);
  }

  public static void main(String... arguments) throws Exception {
    Path folder = Path.of(arguments[0]);
    Files.createDirectories(folder);
    WindowThread.start();
    try (TestMaster master = new TestMaster()) {
      for (Theme theme : Theme.values()) {
        for (Language language : Language.values()) {
          for (int[] size : SIZES) {
            WindowThread.get(
                () -> new SearchPagePictures(folder, theme, language, size, master).takeAll());
          }
        }
      }
    }
    System.exit(0);
  }

  private PageContext context(FakeConnection connection) {
    return new PageContext(
        connection,
        window,
        window.tasks().tasks(),
        new Translations(language),
        DesktopSettingsStore.open(folder.resolve("desktop.json"), window.tasks().tasks()),
        new ActiveTheme(theme),
        window,
        window,
        Clock.fixed(ExampleSearches.NOW, ZoneOffset.UTC),
        FakeWindow.computer(folder));
  }

  /** As much room around the page as in the window. */
  private BorderPane frame() {
    Region side = new VBox();
    side.getStyleClass().add("side-bar");
    Label title = LabelFactory.of("", "page-title");
    title.textProperty().bind(page.title());
    title.setMinWidth(Region.USE_PREF_SIZE);
    HBox top = new HBox(title);
    top.getStyleClass().add("top-bar");
    top.getChildren().addAll(page.titleExtras());
    Region search = new Region();
    search.setMinWidth(160);
    search.setPrefWidth(220);
    top.getChildren().addAll(LabelFactory.spacer(), search);
    top.getChildren().addAll(page.actions());
    Region status = new HBox();
    status.getStyleClass().add("status-bar-line");
    VBox.setVgrow(page.node(), Priority.ALWAYS);
    BorderPane frame = new BorderPane(new VBox(top, page.node(), status));
    frame.setLeft(side);
    return frame;
  }

  private boolean takeAll() throws Exception {
    StyleSheets.loadFonts();
    StyleSheets.apply(scene, theme);
    Stage stage = new Stage();
    stage.setScene(scene);
    stage.show();
    page.onShown();
    window.tasks().doAll();
    take("0-empty");
    api.searches.add(
        ExampleSearches.search(
            "flowers-wide", SearchState.RUNNING, 30, ExampleSearches.trials(30)));
    api.searches.add(
        ExampleSearches.search(
            "flowers-first", SearchState.FINISHED, 12, ExampleSearches.trials(14).subList(0, 12)));
    api.searches.add(ExampleSearches.search("waiting", SearchState.PAUSED, 20, List.of()));
    page.onShown();
    window.tasks().doAll();

    take("2-form");

    open(0);
    take("3-table");
    fire("#view-parallel");
    highlight();
    take("4-parallel");
    fire("#view-scatter");
    highlight();
    take("5-scatter");

    open(1);
    take("6-finished");
    stage.close();
    return true;
  }

  private void fire(String button) {
    ((ButtonBase) scene.lookup(button)).fire();
  }

  private void open(int row) {
    cluster.setSnapshot(
        new ClusterSnapshot(
            null,
            null,
            List.of(),
            api.searches,
            DatasetNames.NONE,
            Instant.EPOCH,
            ClusterSnapshot.HOST));
    page.openSearch(api.searches.get(row).searchId());
    window.tasks().doAll();
  }

  private void highlight() {
    layOut();
    press(scene.lookup(".chart-pane"), KeyCode.RIGHT);
  }

  private static void press(Node on, KeyCode key) {
    on.fireEvent(new KeyEvent(KeyEvent.KEY_PRESSED, "", "", key, false, false, false, false));
  }

  private void layOut() {
    scene.getRoot().applyCss();
    scene.getRoot().layout();
  }

  private void take(String name) throws Exception {
    layOut();
    String file =
        "%s-%s-%s-%d.png"
            .formatted(
                name,
                theme.name().toLowerCase(Locale.ROOT),
                language.locale().getLanguage(),
                size[0]);
    ImageIO.write(
        SwingFXUtils.fromFXImage(scene.snapshot(null), null), "png", folder.resolve(file).toFile());
  }
}
