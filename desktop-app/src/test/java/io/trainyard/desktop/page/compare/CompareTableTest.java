package io.trainyard.desktop.page.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.client.DatasetNames;
import io.trainyard.client.compare.Comparison;
import io.trainyard.client.compare.NetworkComparison;
import io.trainyard.client.compare.Outcome;
import io.trainyard.client.compare.Setting;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.telemetry.MetricRange;
import io.trainyard.desktop.CutOffTexts;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.page.SampleRuns;
import io.trainyard.desktop.page.SampleScripts;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.ActiveTheme;
import io.trainyard.desktop.theme.Theme;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.StackPane;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class CompareTableTest {
  @BeforeAll
  static void startToolkit() throws Exception {
    WindowThread.start();
  }

  @Test
  void wordsSettingsInTheLanguageOfTheWindow() throws Exception {
    Comparison comparison =
        new Comparison(
            List.of(outcome("a"), outcome("b")),
            List.of(
                new Setting(Setting.Key.LEARNING_RATE, null, List.of("0.001", "0.01")),
                new Setting(Setting.Key.HYPERPARAMETER, "weightDecay", List.of("0", "0.0001")),
                new Setting(Setting.Key.HYPERPARAMETER, "filters", List.of("-", "8,16"))),
            List.of(),
            Map.of());

    assertThat(texts(comparison))
        .containsSequence("Lernrate", "0,001", "0,01")
        .containsSequence("Gewichtszerfall", "0", "0,0001")
        .containsSequence("Filter", "–", "8, 16")
        .doesNotContain("Früh beendet");
  }

  @Test
  void saysEachThingAboutScriptsOnceAndMarksTheBestValues() throws Exception {
    List<RunView> runs = List.of(script("a", "1e-3", 0.5, 0.2), script("b", "0.1", 0.4, 0.3));
    Comparison comparison = Comparison.of(runs, _ -> SampleRuns.NO_SERIES, _ -> "");

    WindowThread.get(() -> {
      CompareTable table =
          new CompareTable(new Translations(Language.ENGLISH), new ActiveTheme(Theme.DARK));
      table.show(
          comparison,
          NetworkComparison.NONE,
          runs.stream().map(run -> new ComparedRun(run, 0)).toList(),
          ClusterSnapshot.EMPTY);
      assertThat(String.join("|", labels(table)))
          .startsWith("a|b|val/loss, last|0.5|0.4|val/loss, best|0.2|0.3|lr|1e-3|0.1|Duration");
      return assertThat(table.lookupAll(".compare-best"))
          .extracting(cell -> ((Label) cell).getText())
          .containsExactlyInAnyOrder("0.4", "0.2");
    });
    Setting command = new Setting(Setting.Key.HYPERPARAMETER, "command", List.of("a.py", "b.py"));
    assertThat(ScriptRows.repeats(command, comparison.differing())).isFalse();
  }

  @Test
  void aMetricThatIsNoQualityHasNoBestValue() {
    List<RunView> runs =
        Stream.of(2, 3)
            .map(last ->
                script("run" + last, "0.1", 0.5, 0.2)
                    .with(null, Map.of("eval/runtime", new MetricRange(3, last, 1, 4))))
            .toList();
    ScriptRows rows = new ScriptRows(new Translations(Language.ENGLISH), runs, List.of());

    assertThat(rows.rows("eval/runtime"))
        .containsExactly(
            new ScriptRows.Row("eval/runtime, last", Map.of("run2", 2.0, "run3", 3.0), null));
  }

  private static RunView script(String id, String rate, double last, double lowest) {
    return SampleScripts.run(
            id,
            RunState.SUCCEEDED,
            json -> {
              json.withObject("/script/summary/latest").removeAll();
              json.withArray("/script/spec/command").add("--lr=" + rate);
              json.withObject("/script/config")
                  .put("lr", rate)
                  .put("auto/lr", Double.valueOf(rate).toString());
            })
        .with(null, Map.of("val/loss", new MetricRange(3, last, lowest, 1)));
  }

  @Test
  void showsWhichRunsStoppedEarly() throws Exception {
    RunView stopped =
        SampleRuns.run(
            "b",
            RunState.SUCCEEDED,
            run -> {
              run.withObject("/hyperparameters").put("epochs", 20).put("patience", 3);
              run.withObject("/result").put("epochs", 8);
            });

    assertThat(
            texts(
                new Comparison(
                    List.of(outcome("a"), Outcome.of(stopped, SampleRuns.NO_SERIES)),
                    List.of(),
                    List.of(),
                    Map.of())))
        .containsSequence("Früh beendet", "–", "nach Epoche 8");
  }

  @Test
  void beginsWithTheEstimateAndHasNoRowWithoutResults() throws Exception {
    Comparison comparison =
        new Comparison(
            List.of(outcome("a"), outcome("b")),
            List.of(new Setting(Setting.Key.SEED, null, List.of("1", "2"))),
            List.of(),
            Map.of());

    List<RunView> runs =
        List.of(SampleRuns.estimated("a", 0.9, 0.85), SampleRuns.estimated("b", 0.8, 0.99));
    List<String> texts =
        texts(
            comparison,
            new ClusterSnapshot(
                null,
                null,
                runs,
                List.of(),
                DatasetNames.NONE,
                Instant.EPOCH,
                ClusterSnapshot.HOST));

    assertThat(texts.subList(2, 4))
        .containsExactly("Erwartet bei neuen Elementen", "90 % (85 bis 94)");
    assertThat(texts).containsSubsequence("Seed", "Testverlust").doesNotContain("Testgenauigkeit");
    assertThat(texts).noneMatch(text -> text.startsWith("Validierungsverlust"));
  }

  @Test
  void showsTheNameOfAParentRun() throws Exception {
    ClusterSnapshot cluster =
        new ClusterSnapshot(
            null,
            null,
            List.of(SampleRuns.run("calm", RunState.SUCCEEDED)),
            List.of(),
            DatasetNames.NONE,
            Instant.EPOCH,
            ClusterSnapshot.HOST);
    Comparison comparison =
        new Comparison(
            List.of(outcome("a"), outcome("b"), outcome("c")),
            List.of(
                new Setting(Setting.Key.PARENT, null, List.of("-", "calm", "137800807cd92679"))),
            List.of(),
            Map.of());

    assertThat(texts(comparison, cluster)).containsSequence("–", "calm", "13780080");
  }

  @Test
  void showsLongNamesInFull() throws Exception {
    RunView run =
        SampleRuns.run("a", RunState.SUCCEEDED, json -> json.put("name", "cnn-low-rate-of-may"));

    List<String> cutOff =
        WindowThread.get(() -> {
          CompareTable table =
              new CompareTable(new Translations(Language.GERMAN), new ActiveTheme(Theme.DARK));
          table.show(
              new Comparison(List.of(outcome("a"), outcome("b")), List.of(), List.of(), Map.of()),
              NetworkComparison.NONE,
              List.of(new ComparedRun(run, 0)),
              ClusterSnapshot.EMPTY);
          StackPane root = new StackPane(table);
          new Scene(root, 400, 600);
          root.applyCss();
          root.layout();
          return CutOffTexts.in(root);
        });

    assertThat(cutOff).isEmpty();
  }

  @Test
  void keepsTheHeadsInViewAndTheNamesOfRowsWhole() throws Exception {
    List<Outcome> outcomes = Stream.of("a", "b", "c").map(CompareTableTest::outcome).toList();
    List<String> places = IntStream.range(1, 12).mapToObj(i -> "dense" + i).toList();
    NetworkComparison networks =
        new NetworkComparison(
            Map.of("a", 1200L),
            List.of(
                new NetworkComparison.Difference(
                    places, Map.of("a", "relu", "b", "tanh", "c", ""))));

    WindowThread.get(() -> {
      CompareTable table =
          new CompareTable(new Translations(Language.GERMAN), new ActiveTheme(Theme.DARK));
      ScrollPane scroll = new ScrollPane(table);
      scroll.setFitToWidth(true);
      table.keepHeadsIn(scroll);
      table.show(
          new Comparison(outcomes, List.of(), List.of(), Map.of()),
          networks,
          List.of(),
          ClusterSnapshot.EMPTY);
      new Scene(scroll, 600, 80);
      scroll.applyCss();
      scroll.layout();
      Node head = table.lookup(".compare-head");
      Node name = table.lookup(".compare-name");
      double headTop = head.localToScene(0, 0).getY();

      scroll.setVvalue(1);

      assertThat(name.localToScene(0, 0).getY()).isNegative();
      assertThat(head.localToScene(0, 0).getY()).isEqualTo(headTop);
      assertThat(CutOffTexts.in(table)).isEmpty();
      assertThat(labels(table))
          .containsSequence("relu", "tanh", "–", "Parameter", "1.200", "–", "–");
      return table;
    });
  }

  private static List<String> labels(CompareTable table) {
    return table.getChildren().stream()
        .filter(Label.class::isInstance)
        .map(label -> ((Label) label).getText())
        .toList();
  }

  private static Outcome outcome(String id) {
    return Outcome.of(SampleRuns.run(id, RunState.SUCCEEDED), SampleRuns.NO_SERIES);
  }

  private static List<String> texts(Comparison comparison) throws Exception {
    return texts(comparison, ClusterSnapshot.EMPTY);
  }

  private static List<String> texts(Comparison comparison, ClusterSnapshot cluster)
      throws Exception {
    return WindowThread.get(() -> {
      CompareTable table =
          new CompareTable(new Translations(Language.GERMAN), new ActiveTheme(Theme.DARK));
      table.show(comparison, NetworkComparison.NONE, List.of(), cluster);
      return labels(table);
    });
  }
}
