package io.trainyard.desktop.page.models;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.client.DatasetNames;
import io.trainyard.client.compare.SharedItems;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Score;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.home.DesktopSettingsStore;
import io.trainyard.desktop.kind.picture.DrawingPad;
import io.trainyard.desktop.kind.picture.HandDrawing;
import io.trainyard.desktop.kind.picture.HandDrawing.Point;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.PageContext;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.page.run.TestMaster;
import io.trainyard.desktop.task.ManualTaskExecutor;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.ActiveTheme;
import io.trainyard.desktop.theme.StyleSheets;
import io.trainyard.desktop.theme.Theme;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import javafx.embed.swing.SwingFXUtils;
import javafx.event.Event;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.image.WritableImage;
import javafx.scene.layout.StackPane;
import javafx.stage.Stage;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Renders the page in both themes and saves screenshots in target/pictures. */
class ModelsPageTest {
  private static final int WIDTH = 1072;
  private static final int HEIGHT = 716;

  @TempDir Path folder;
  private final FakeModelApi api = new FakeModelApi();
  private final FakeWindow window = new FakeWindow();
  private final ManualTaskExecutor held = window.tasks();
  private final TestMaster master = new TestMaster();
  private final FakeConnection connection = new FakeConnection(master.client());

  @BeforeAll
  static void toolkit() throws Exception {
    WindowThread.start();
    WindowThread.get(
        () -> {
          StyleSheets.loadFonts();
          return true;
        });
  }

  @AfterEach
  void nothingFailedOrOpened() {
    master.close();
    assertThat(window.failures()).isEmpty();
    assertThat(window.notifications()).isEmpty();
    assertThat(window.opened()).isEmpty();
  }

  @Test
  void comparesPredictionsInBothThemes() throws Exception {
    api.models.add(FakeModelApi.model("cnn-19", ModelType.CNN, 0.9881, "production"));
    api.models.add(FakeModelApi.model("mlp-44", ModelType.MLP, 0.9762));
    api.models.add(FakeModelApi.model("cnn-4", ModelType.CNN, 0.9127, "before"));
    showRuns(
        FakeModelApi.learning("live-20", ModelType.CNN, 1, 400L),
        FakeModelApi.learning("live-3", ModelType.LSTM, 2, 900L));

    for (Theme theme : Theme.values()) {
      List<String> words =
          WindowThread.get(
              () -> {
                ModelsPage page = shown(theme);
                table(page).getSelectionModel().selectRange(0, 3);
                held.doAll();
                ((DrawingPad) page.trying().lookup(".drawing-pad")).setDrawing(seven());
                held.doAll();
                List<String> seen = words(page.node());
                picture(page, theme);
                return seen;
              });
      assertThat(words)
          .contains("mnist-live-20", "mnist-live-3", "mnist-cnn-19", "7", "production")
          .anyMatch(word -> word.contains("Checkpoint at iteration"))
          .noneMatch(word -> word.startsWith("models."));
    }
    assertThat(api.requests).isNotEmpty().allMatch(asked -> asked.startsWith("predict"));
  }

  @Test
  void showsSimilarTrainingPicturesOnlyForAModelWithAnEncoder() throws Exception {
    api.models.add(FakeModelApi.pretrained("encoded", 0.912, 0.85));
    api.models.add(FakeModelApi.model("plain", ModelType.CNN, 0.9881));

    List<String> words =
        WindowThread.get(
            () -> {
              ModelsPage page = shown(Theme.LIGHT);
              table(page).getSelectionModel().selectAll();
              held.doAll();
              ((DrawingPad) page.trying().lookup(".drawing-pad")).setDrawing(seven());
              held.doAll();
              picture(page, Theme.LIGHT, "models-similar");
              return words(page.node());
            });

    assertThat(words).containsOnlyOnce("Similar training pictures", "rose", "tulip", "daisy");
    assertThat(api.requests).noneMatch(asked -> asked.startsWith("similar plain"));
  }

  @Test
  void explainsHowToGetAModelWhenThereIsNone() throws Exception {
    List<String> words =
        WindowThread.get(
            () -> {
              ModelsPage page = shown(Theme.DARK);
              picture(page, Theme.DARK, "models-empty");
              return words(page.node());
            });

    assertThat(words).contains("No models yet");
  }

  @Test
  void offersTheCommandsOfTheSelectedModelInAMenu() throws Exception {
    api.models.add(FakeModelApi.model("cnn-19", ModelType.CNN, 0.9881, "production"));

    List<String> offered = WindowThread.get(() -> offered(shown(Theme.DARK)));

    assertThat(offered).contains("Add label…", "Remove label production", "Delete…");
  }

  @Test
  void highlightsAndActsOnTheModelThatIsShown() throws Exception {
    api.models.add(FakeModelApi.model("digits", ModelType.CNN, 0.98, "first"));
    api.models.add(FakeModelApi.model("ship", ModelType.MLP, 0.8, "second"));
    api.details.put("ship", FakeModelApi.tableDetails("ship"));
    ModelsPage page = WindowThread.get(() -> shown(Theme.DARK));
    assertShown(page, "digits", "Remove label first");

    // A model with other inputs cannot stand beside the first.
    change(() -> table(page).getSelectionModel().select(1));
    assertShown(page, "ship", "Remove label second");

    change(() -> showRuns(FakeModelApi.learning("live", ModelType.CNN, 1, 400L)));
    assertShown(page, "ship", "Remove label second");

    change(() -> table(page).getSortOrder().add(column(table(page), "Expected score")));
    assertShown(page, "ship", "Remove label second");

    change(() -> table(page).getSelectionModel().clearSelection());
    assertShown(page, "ship", "Remove label second");
  }

  @Test
  void offersNoActionWhileSeveralModelsAreCompared() throws Exception {
    Stream.of("a", "b", "c", "d", "e")
        .forEach(run -> api.models.add(FakeModelApi.model(run, ModelType.CNN, 0.9)));
    ModelsPage page = WindowThread.get(() -> shown(Theme.DARK));

    change(() -> table(page).getSelectionModel().selectAll());

    assertThat(WindowThread.get(() -> highlighted(page))).containsExactly("b", "c", "d", "e");
    assertThat(WindowThread.get(() -> offered(page))).containsExactly("Select one model first");
    assertThat(((Parent) page.actions().get(1)).getChildrenUnmodifiable())
        .allMatch(Node::isDisabled);
  }

  private void showRuns(RunView... runs) {
    connection.setSnapshot(
        new ClusterSnapshot(null, null, List.of(runs), DatasetNames.NONE, FakeModelApi.NOW));
  }

  private void change(Runnable action) throws Exception {
    WindowThread.get(
        () -> {
          action.run();
          held.doAll();
          return true;
        });
  }

  private static List<String> highlighted(ModelsPage page) {
    return table(page).getSelectionModel().getSelectedItems().stream()
        .map(ModelRow::runId)
        .toList();
  }

  private static void assertShown(ModelsPage page, String run, String command) throws Exception {
    assertThat(WindowThread.get(() -> highlighted(page))).containsExactly(run);
    assertThat(WindowThread.get(() -> words(page.trying())))
        .filteredOn(word -> word.startsWith("mnist-"))
        .containsExactly("mnist-" + run);
    assertThat(WindowThread.get(() -> offered(page))).contains(command);
  }

  @Test
  void keepsTheOrderWhenTheModelsChange() throws Exception {
    api.models.add(FakeModelApi.pretrained("a", 0.95, 0.99));
    api.models.add(FakeModelApi.model("b", ModelType.CNN, 0.97));
    TableView<ModelRow> table =
        WindowThread.get(
            () -> {
              TableView<ModelRow> shown = table(shown(Theme.DARK));
              shown.getSortOrder().add(column(shown, "Expected score"));
              return shown;
            });
    assertThat(accuracies(table)).containsExactly(0.97, 0.95);

    WindowThread.get(
        () -> {
          showRuns(FakeModelApi.learning("live", ModelType.CNN, 1, 400L));
          return table;
        });

    assertThat(accuracies(table)).containsExactly(0.97, 0.95, null);
  }

  @SuppressWarnings("unchecked")
  private static TableView<ModelRow> table(ModelsPage page) {
    return (TableView<ModelRow>) page.node().lookup(".models-card .table-view");
  }

  private static TableColumn<ModelRow, ?> column(TableView<ModelRow> table, String title) {
    return table.getColumns().stream()
        .filter(column -> column.getText().equals(title))
        .findFirst()
        .orElseThrow();
  }

  private static List<Double> accuracies(TableView<ModelRow> table) throws Exception {
    return WindowThread.get(
        () -> {
          SharedItems shared =
              SharedItems.of(table.getItems(), ModelRow::datasetId, ModelRow::estimate);
          return table.getItems().stream().map(row -> Score.accuracyOf(row.rank(shared))).toList();
        });
  }

  private static List<String> offered(ModelsPage page) {
    MenuButton actions = (MenuButton) page.actions().get(0);
    actions.getOnShowing().handle(new Event(MenuButton.ON_SHOWING));
    return actions.getItems().stream().map(MenuItem::getText).toList();
  }

  @Test
  void createsSafeFileNames() {
    assertThat(ModelFormat.DL4J.fileName("../a b/ü")).isEqualTo("a-b-ü.zip");
    assertThat(ModelFormat.ONNX.fileName("?")).isEqualTo("model-onnx.zip");
  }

  private ModelsPage shown(Theme theme) {
    ModelsPage page = new ModelsPage(desktop(theme), api);
    StackPane root = new StackPane(page.node());
    Scene scene = new Scene(root, WIDTH, HEIGHT);
    StyleSheets.apply(scene, theme);
    Stage stage = new Stage();
    stage.setScene(scene);
    stage.show();
    page.onShown();
    held.doAll();
    root.applyCss();
    root.layout();
    return page;
  }

  private PageContext desktop(Theme theme) {
    return new PageContext(
        connection,
        window,
        held.tasks(),
        new Translations(Language.ENGLISH),
        DesktopSettingsStore.open(folder.resolve("desktop.json"), held.tasks()),
        new ActiveTheme(theme),
        window,
        window,
        Clock.fixed(FakeModelApi.NOW, ZoneOffset.UTC));
  }

  private static HandDrawing seven() {
    return HandDrawing.EMPTY
        .withNewStroke(new Point(0.28, 0.3))
        .withLineTo(new Point(0.45, 0.28))
        .withLineTo(new Point(0.72, 0.3))
        .withLineTo(new Point(0.6, 0.55))
        .withLineTo(new Point(0.45, 0.86));
  }

  private static void picture(ModelsPage page, Theme theme) {
    picture(page, theme, "models");
  }

  private static void picture(ModelsPage page, Theme theme, String name) {
    WritableImage image = page.node().getScene().snapshot(null);
    Path file =
        Path.of("target/pictures", name + "-" + theme.name().toLowerCase(Locale.ROOT) + ".png");
    try {
      Files.createDirectories(file.getParent());
      ImageIO.write(SwingFXUtils.fromFXImage(image, null), "png", file.toFile());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<String> words(Node node) {
    node.applyCss();
    return node.lookupAll(".label").stream()
        .filter(Label.class::isInstance)
        .map(label -> ((Label) label).getText())
        .toList();
  }
}
