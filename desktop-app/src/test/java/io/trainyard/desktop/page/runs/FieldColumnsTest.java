package io.trainyard.desktop.page.runs;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.telemetry.MetricRange;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.SampleRuns;
import io.trainyard.desktop.page.SampleScripts;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.page.run.TestMaster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.control.ComboBox;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TextField;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxToolkit;
import org.testfx.util.WaitForAsyncUtils;

/** Tests the table with the variants of a script. */
class FieldColumnsTest {
  @TempDir Path folder;

  private final TestMaster master = new TestMaster();
  private final FakeConnection cluster = new FakeConnection(master.client());
  private PageContext context;
  private Stage stage;

  @BeforeEach
  @SuppressWarnings("NullAway.Init") // Initialized on the JavaFX thread.
  void show() throws Exception {
    FxToolkit.registerPrimaryStage();
    onWindow(() -> {
      cluster.setRuns(
          script("a", "1e-3", 0.7),
          script("b", "0.001", 0.9),
          script("c", "0.1", Double.NaN),
          script("d", "0.02", 0.8));
      context = new FakeWindow().context(cluster, folder);
      stage = new Stage();
      openPage();
    });
  }

  @AfterEach
  void close() throws Exception {
    onWindow(() -> stage.hide());
    master.close();
  }

  private void openPage() {
    RunsPage page = new RunsPage(context);
    stage.setScene(new Scene((Parent) page.node(), 1_072, 716));
    stage.show();
    page.onShown();
    stage.getScene().getRoot().applyCss();
    stage.getScene().getRoot().layout();
  }

  private static RunView script(String id, String rate, double accuracy) {
    return SampleScripts.run(
            id,
            RunState.SUCCEEDED,
            json -> json.withObject("/script/config").put("lr", rate).put("size", "8"))
        .with("digits", Map.of("val/acc", new MetricRange(3, accuracy, 0, 1)));
  }

  @Test
  void showsTheMainMetricsAndTheSettingsThatDifferAfterTheScore() throws Exception {
    onWindow(() -> {
      assertThat(columns())
          .containsSequence("last:val/acc", "last:loss", "config.lr")
          .doesNotContain("config.size", "dataset");

      cluster.setRuns(script("a", "1", 0.1), SampleRuns.estimated("t", 0.9, 0.9));
      assertThat(columns()).containsSequence(RunsTableColumns.SCORE, "last:val/acc", "last:loss");
    });
  }

  @Test
  void sortsTheBestFirstAndMissingValuesLast() throws Exception {
    onWindow(() -> {
      TableColumn<RunRow, ?> accuracy = table().column("last:val/acc");
      table().getSortOrder().add(accuracy);
      assertThat(rows()).containsExactly("b", "d", "a", "c");

      accuracy.setSortType(TableColumn.SortType.ASCENDING);
      assertThat(rows()).containsExactly("a", "d", "b", "c");
    });
  }

  @Test
  void groupsEqualNumbers() throws Exception {
    onWindow(() -> {
      choose("config.lr", "Group by this column");

      assertThat(rows()).containsExactlyInAnyOrder("0.001", "0.02", "0.1");
    });
  }

  @Test
  void remembersAFilterItsColumnAndHiddenColumns() throws Exception {
    onWindow(() -> {
      choose("last:loss", "Hide");
      choose("config.lr", "Filter…");
      ((TextField) stage.getScene().lookup(".condition-chip .text-field")).setText("<0.01");

      openPage();

      assertThat(rows()).containsExactlyInAnyOrder("a", "b");
      assertThat(columns()).contains("config.lr", "last:val/acc").doesNotContain("last:loss");
    });
  }

  @Test
  void theScatterPlotKeepsAChosenAxisWhenRunsArrive() throws Exception {
    onWindow(() -> {
      choose("last:loss", "Plot on the y axis");
      stage.getScene().getRoot().applyCss();
      stage.getScene().getRoot().layout();

      cluster.setRuns(script("a", "1", 0.1), script("e", "2", 0.2));

      assertThat(stage.getScene().getRoot().lookupAll(".combo-box"))
          .extracting(box -> String.valueOf(((ComboBox<?>) box).getValue()))
          .containsExactlyInAnyOrder("loss", "lr");
    });
  }

  @Test
  void restoresTheColumnsThatAnEarlierVersionHasSaved() throws Exception {
    onWindow(() -> {
      List<String> chosen = List.of("batch", "loss");
      context
          .preferences()
          .remember(
              "runs.table",
              Map.of("order", List.of("run", "rate"), "wanted", chosen, "descending", false));

      openPage();

      assertThat(columns()).contains("batchSize", "last:testLoss");
    });
  }

  private void choose(String column, String command) {
    ContextMenu menu = table().column(column).getContextMenu();
    menu.getOnShowing().handle(null);
    menu.getItems().stream()
        .filter(item -> item.getText().equals(command))
        .findAny()
        .orElseThrow()
        .fire();
  }

  private RunsTable table() {
    return (RunsTable) stage.getScene().lookup("#runs-table");
  }

  private List<String> columns() {
    return table().getVisibleLeafColumns().stream().map(TableColumn::getId).toList();
  }

  private List<String> rows() {
    return table().getItems().stream().map(RunRow::id).toList();
  }

  private static void onWindow(Runnable work) throws Exception {
    WaitForAsyncUtils.asyncFx(work).get();
  }
}
