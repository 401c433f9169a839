package io.trainyard.desktop.page.runs;

import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.telemetry.MetricRange;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.SampleScripts;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.page.run.TestMaster;
import io.trainyard.desktop.theme.StyleSheets;
import io.trainyard.desktop.theme.Theme;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import javafx.application.Platform;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableColumn.SortType;
import javafx.scene.control.TextField;
import javafx.stage.Stage;
import org.testfx.api.FxToolkit;
import org.testfx.util.WaitForAsyncUtils;

/**
 * Measures how long the table takes to sort, filter and draw the runs of a script with 30 settings
 * and 20 metrics. The argument is the number of runs.
 */
final class RunsSortBenchmark {
  private static final int ROUNDS = 10;

  private RunsSortBenchmark() {}

  public static void main(String[] args) throws Exception {
    RunView[] runs =
        IntStream.range(0, Integer.parseInt(args[0]))
            .mapToObj(RunsSortBenchmark::script)
            .toArray(RunView[]::new);
    Path folder = Files.createTempDirectory("trainyard-bench");
    FxToolkit.registerPrimaryStage();
    TestMaster master = new TestMaster();
    try {
      WaitForAsyncUtils.asyncFx(
              () -> {
                FakeConnection cluster = new FakeConnection(master.client());
                cluster.setRuns(runs);
                RunsPage page = new RunsPage(new FakeWindow().context(cluster, folder));
                Stage stage = new Stage();
                stage.setScene(new Scene((Parent) page.node(), 1_072, 716));
                StyleSheets.apply(stage.getScene(), Theme.DARK);
                stage.show();
                page.onShown();
                measure(stage.getScene());
              })
          .get();
    } finally {
      master.close();
      Platform.exit();
    }
  }

  private static void measure(Scene scene) {
    scene.snapshot(null);
    RunsTable table = (RunsTable) scene.lookup("#runs-table");
    for (String id : List.of("config.setting1", "last:val/acc", "run")) {
      TableColumn<RunRow, ?> column = table.column(id);
      time(
          scene,
          "sort by " + id,
          round -> {
            table.getSortOrder().setAll(List.of(column));
            column.setSortType(round % 2 == 0 ? SortType.ASCENDING : SortType.DESCENDING);
          });
      column.getContextMenu().getOnShowing().handle(null);
      column.getContextMenu().getItems().getFirst().fire();
      TextField input = (TextField) scene.lookup(".condition-chip .text-field");
      time(
          scene,
          "filter by " + id,
          round -> input.setText((id.equals("run") ? "~" : ">0.") + round));
      ((Button) scene.lookup(".condition-chip .button")).fire();
    }
  }

  private static void time(Scene scene, String what, IntConsumer action) {
    double[] seconds = new double[ROUNDS];
    for (int round = 0; round < ROUNDS; round++) {
      long start = System.nanoTime();
      action.accept(round);
      scene.snapshot(null);
      seconds[round] = (System.nanoTime() - start) / 1e9;
    }
    double first = seconds[0];
    Arrays.sort(seconds);
    System.out.printf("first %.3f s, median %.3f s: %s%n", first, seconds[ROUNDS / 2], what);
  }

  private static RunView script(int number) {
    Random random = new Random(number * 0x9E3779B97F4A7C15L);
    Map<String, MetricRange> metrics = new HashMap<>();
    for (int i = 0; i < 20; i++) {
      metrics.put(i == 0 ? "val/acc" : "metric" + i, new MetricRange(9, random.nextDouble(), 0, 1));
    }
    return SampleScripts.run(
            "r" + number,
            RunState.SUCCEEDED,
            json -> {
              for (int i = 0; i < 30; i++) {
                json.withObject("/script/config")
                    .put("setting" + i, String.valueOf(i < 5 ? random.nextDouble() : i));
              }
            })
        .with("benchmark", metrics);
  }
}
