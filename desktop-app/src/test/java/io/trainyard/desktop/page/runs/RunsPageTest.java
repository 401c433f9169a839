package io.trainyard.desktop.page.runs;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.RunState;
import io.trainyard.contract.team.Role;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.SampleRuns;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.page.run.SampleRights;
import io.trainyard.desktop.page.run.TestMaster;
import io.trainyard.desktop.theme.StyleSheets;
import io.trainyard.desktop.theme.Theme;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.DialogPane;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableRow;
import javafx.scene.control.TableView;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Region;
import javafx.scene.paint.Color;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.testfx.api.FxToolkit;
import org.testfx.util.WaitForAsyncUtils;

/** Tests the table with two checked rows and one unchecked. */
class RunsPageTest {
  @TempDir Path folder;

  private final TestMaster master = new TestMaster();
  private final FakeConnection cluster = new FakeConnection(master.client());
  private final FakeWindow window = new FakeWindow();
  private RunsPage page;
  private Stage stage;

  @BeforeEach
  @SuppressWarnings("NullAway.Init") // Initialized on the JavaFX thread.
  void show() throws Exception {
    FxToolkit.registerPrimaryStage();
    onWindow(() -> {
      cluster.setRuns(
          SampleRuns.run("a", RunState.SUCCEEDED),
          SampleRuns.run("b", RunState.SUCCEEDED),
          SampleRuns.run("c", RunState.RUNNING));
      page = new RunsPage(window.context(cluster, folder));
      stage = new Stage();
      stage.setScene(new Scene((Parent) page.node(), 1_072, 716));
      stage.show();
      page.onShown();
      List.of("a", "b").forEach(id -> row(id).checked().set(true));
      stage.getScene().getRoot().applyCss();
      stage.getScene().getRoot().layout();
    });
  }

  @AfterEach
  void close() throws Exception {
    onWindow(() -> stage.hide());
    master.close();
  }

  @Test
  void theColumnsFitTheUsualAndTheSmallestWindow() throws Exception {
    onWindow(() -> {
      for (double width : List.of(1_022.0, 766.0, 1_600.0)) {
        table().resize(width, 400);
        assertThat(
                table().getVisibleLeafColumns().stream().mapToDouble(TableColumn::getWidth).sum())
            .isLessThan(width);
        assertThat(table().getVisibleLeafColumns())
            .extracting(TableColumn::getId)
            .contains("run", "state", "accuracy", "dataset");
      }
      assertThat(table().getVisibleLeafColumns())
          .extracting(TableColumn::getId)
          .contains("model")
          .doesNotContain("seed");
    });
  }

  @Test
  void showsOwnersOnlyAmongPeopleAndCanListOnlyMine() throws Exception {
    onWindow(() -> {
      ToggleButton mine = (ToggleButton) page.node().lookup("#only-mine");
      assertThat(mine.isVisible()).isFalse();
      assertThat(table().getVisibleLeafColumns())
          .extracting(TableColumn::getId)
          .doesNotContain("owner");

      showTeamTo(Role.MEMBER);
      mine.fire();

      assertThat(table().getVisibleLeafColumns()).extracting(TableColumn::getId).contains("owner");
      assertThat(table().getItems()).containsExactly(row("own"));
    });
  }

  @ParameterizedTest
  @CsvSource({"MEMBER, c, belongs to host", "VIEWER, own, is a viewer"})
  void saysWhyARunCannotBeDeletedWithoutAskingTheMaster(Role role, String run, String why)
      throws Exception {
    onWindow(() -> {
      showTeamTo(role);
      table().getSelectionModel().select(row(run));
      table().fireEvent(press(KeyCode.DELETE));
    });

    assertThat(window.notifications())
        .singleElement()
        .satisfies(shown -> assertThat(shown.text()).contains(why));
    assertThat(master.requests()).noneMatch(request -> request.startsWith("DELETE"));
  }

  @Test
  void anAdminIsToldWhoseRunTheyDelete() throws Exception {
    onWindow(() -> {
      showTeamTo(Role.ADMIN);
      table().getSelectionModel().select(row("c"));
      table().fireEvent(press(KeyCode.DELETE));

      Window dialog =
          Window.getWindows().stream()
              .filter(shown -> shown.getScene().getRoot() instanceof DialogPane)
              .findFirst()
              .orElseThrow();
      Label question = (Label) ((DialogPane) dialog.getScene().getRoot()).getContent();
      dialog.hide();
      assertThat(question.getText()).startsWith("This concerns the work of host.");
    });
  }

  private void showTeamTo(Role role) {
    cluster.setRunsFor(
        SampleRights.of(role),
        SampleRuns.run("c", RunState.SUCCEEDED),
        SampleRuns.run("own", RunState.SUCCEEDED, run -> run.put("submittedBy", "alice")));
  }

  @Test
  void opensTheDoubleClickedRunDespiteCheckedRows() throws Exception {
    onWindow(() -> line("c").fireEvent(doubleClick()));

    assertThat(window.opened()).containsExactly("c");
  }

  @Test
  void opensTheSelectedRunWithEnterDespiteCheckedRows() throws Exception {
    onWindow(() -> {
      table().getSelectionModel().select(row("c"));
      table().fireEvent(press(KeyCode.ENTER));
    });

    assertThat(window.opened()).containsExactly("c");
  }

  @Test
  void deleteKeyIgnoresCheckedRowsIfAnotherIsSelected() throws Exception {
    onWindow(() -> {
      table().getSelectionModel().select(row("c"));
      table().fireEvent(press(KeyCode.DELETE));

      assertThat(Window.getWindows())
          .noneMatch(shown -> shown.getScene().getRoot() instanceof DialogPane);
    });
  }

  @Test
  void menuOfAnUncheckedRowAppliesToThatRowOnly() throws Exception {
    onWindow(() -> {
      TableRow<?> line = line("c");
      var menu = Objects.requireNonNull(line.getContextMenu());
      menu.getOnShowing().handle(null);

      assertThat(menu.getItems()).extracting(MenuItem::getText).contains("Pause");
    });
  }

  @Test
  void menuSaysToHowManyOfTheCheckedRunsACommandApplies() throws Exception {
    onWindow(() -> {
      row("c").checked().set(true);
      var menu = Objects.requireNonNull(line("c").getContextMenu());
      menu.getOnShowing().handle(null);

      assertThat(menu.getItems())
          .extracting(MenuItem::getText)
          .contains("Pause (1 of 3)", "Delete… (2 of 3)");
    });
  }

  @Test
  void clearsAllCheckBoxesWithOneButton() throws Exception {
    onWindow(() -> {
      List<Node> besideTheTitle = page.titleExtras();
      Button none = (Button) besideTheTitle.getLast();
      assertThat(none.isVisible()).isTrue();

      none.fire();

      assertThat(table().getItems()).noneMatch(row -> row.checked().get());
      assertThat(none.isVisible()).isFalse();
    });
  }

  @SuppressWarnings("unchecked")
  private TableView<RunRow> table() {
    return (TableView<RunRow>) stage.getScene().lookup("#runs-table");
  }

  @Test
  void opensASearchInsteadOfOneOfItsTrials() throws Exception {
    onWindow(() -> {
      cluster.setRuns(
          SampleRuns.run(
              "t",
              RunState.RUNNING,
              run -> run.putObject("trial").put("searchId", "s").put("number", 1)));
      table().getSelectionModel().selectFirst();
      table().fireEvent(press(KeyCode.ENTER));
    });

    assertThat(window.opened()).containsExactly("search s");
  }

  @Test
  void sortsTheBestEstimateFirst() throws Exception {
    onWindow(() -> {
      cluster.setRuns(SampleRuns.estimated("a", 0.912, 0.85), SampleRuns.estimated("b", 0.8, 0.99));
      TableColumn<RunRow, ?> accuracy =
          table().getColumns().stream()
              .filter(column -> column.getId().equals("accuracy"))
              .findFirst()
              .orElseThrow();
      accuracy.setSortType(TableColumn.SortType.ASCENDING);
      table().getSortOrder().setAll(List.of(accuracy));

      assertThat(accuracy.getSortType()).isEqualTo(TableColumn.SortType.DESCENDING);
      assertThat(table().getItems()).containsExactly(row("a"), row("b"));
      stage.getScene().getRoot().layout();
      assertThat(line("a").lookupAll(".table-cell"))
          .extracting(cell -> ((Labeled) cell).getText())
          .contains("91 %");
    });
  }

  @Test
  void keepsTheSelectedRunWhenTheOrderIsReversed() throws Exception {
    onWindow(() -> {
      TableColumn<RunRow, ?> name = table().getVisibleLeafColumn(1);
      table().getSortOrder().setAll(List.of(name));
      table().getSelectionModel().select(row("a"));

      name.setSortType(TableColumn.SortType.DESCENDING);

      assertThat(table().getItems())
          .extracting(row -> row.run().runId())
          .containsExactly("c", "b", "a");
      assertThat(table().getSelectionModel().getSelectedItems()).containsExactly(row("a"));
    });
  }

  /** Without a graphics card, such areas take most of the time of a frame. */
  @Test
  void paintsNoLargeAreaInATransparentColour() throws Exception {
    onWindow(() -> {
      StyleSheets.apply(stage.getScene(), Theme.DARK);
      stage.getScene().getRoot().applyCss();
      stage.getScene().getRoot().layout();

      assertThat(page.node().lookupAll("*"))
          .filteredOn(node -> node.getLayoutBounds().getWidth() > 500)
          .filteredOn(node -> node.getLayoutBounds().getHeight() > 30)
          .isNotEmpty()
          .noneMatch(RunsPageTest::hasTransparentFill);
    });
  }

  private static boolean hasTransparentFill(Node node) {
    return node instanceof Region region
        && region.getBackground() != null
        && region.getBackground().getFills().stream()
            .anyMatch(fill -> fill.getFill().equals(Color.TRANSPARENT));
  }

  private RunRow row(String id) {
    return table().getItems().stream()
        .filter(row -> row.run().runId().equals(id))
        .findFirst()
        .orElseThrow();
  }

  private TableRow<?> line(String runId) {
    List<TableRow<?>> lines =
        table().lookupAll(".table-row-cell").stream()
            .<TableRow<?>>map(TableRow.class::cast)
            .toList();
    return lines.stream()
        .filter(line -> line.getItem() instanceof RunRow row && row.run().runId().equals(runId))
        .findFirst()
        .orElseThrow();
  }

  private static KeyEvent press(KeyCode key) {
    return new KeyEvent(KeyEvent.KEY_PRESSED, "", "", key, false, false, false, false);
  }

  private static MouseEvent doubleClick() {
    return new MouseEvent(
        MouseEvent.MOUSE_CLICKED,
        0,
        0,
        0,
        0,
        MouseButton.PRIMARY,
        2,
        false,
        false,
        false,
        false,
        true,
        false,
        false,
        false,
        false,
        true,
        null);
  }

  private static void onWindow(Runnable work) throws Exception {
    WaitForAsyncUtils.asyncFx(work).get();
  }
}
