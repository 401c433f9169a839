package io.trainyard.desktop.shared.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.api.Golden;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.score.Improvement;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.SampleRuns;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.page.run.TestMaster;
import io.trainyard.desktop.text.Language;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javafx.scene.control.Button;
import javafx.scene.control.Labeled;
import javafx.scene.layout.HBox;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImprovementLineTest {
  @TempDir Path folder;

  private List<String> shownFor(Object answer) throws Exception {
    WindowThread.start();
    try (TestMaster master = new TestMaster().on("/api/v1/models/a/improvement", answer)) {
      FakeWindow window = new FakeWindow();
      return WindowThread.get(() -> {
        ImprovementLine line =
            new ImprovementLine(
                window.context(Language.GERMAN, new FakeConnection(master.client()), folder));
        line.show("a", Optional.empty());
        window.tasks().doAll();
        return line.getChildren().stream()
            .flatMap(row -> ((HBox) row).getChildren().stream())
            .map(part -> ((Labeled) part).getText())
            .toList();
      });
    }
  }

  @Test
  void givesFiguresOnlyForAGainThatTheCorrectionsCannotExplain() throws Exception {
    Score before = new Score(ScoreMetric.ACCURACY, 0.865);
    Score after = new Score(ScoreMetric.ACCURACY, 0.98);
    List<String> caveats = List.of(Improvement.ONLY_MISTAKES);

    assertThat(
            shownFor(
                new Improvement(
                    "better", "b", 200, before, after, 0.0, 0.2, 24, 1, caveats, "", null, null)))
        .contains("Die Änderung hat geholfen:")
        .anyMatch(text -> text.startsWith("24 jetzt richtig und 1 jetzt falsch (+11,5 %)"));
    assertThat(
            shownFor(
                new Improvement(
                    "withinNoise",
                    "b",
                    200,
                    before,
                    after,
                    0.0,
                    0.2,
                    24,
                    1,
                    caveats,
                    "",
                    null,
                    null)))
        .anyMatch(text -> text.endsWith("mit neuen Elementen."))
        .noneMatch(text -> text.contains("%"));
  }

  @Test
  void saysWhichSettingsChangedAndWhetherThatHelped() throws Exception {
    WindowThread.start();
    FakeWindow window = new FakeWindow();
    try (TestMaster master =
        new TestMaster()
            .on("/api/v1/runs/a/changes", Golden.answer(Route.RUN_CHANGES).orElseThrow())) {
      List<String> shown =
          WindowThread.get(() -> {
            ImprovementLine line =
                new ImprovementLine(window.context(new FakeConnection(master.client()), folder));
            line.showBeside(SampleRuns.run("a", RunState.SUCCEEDED));
            window.tasks().doAll();
            ((Button) line.lookup(".button")).fire();
            return line.lookupAll(".label").stream()
                .map(label -> ((Labeled) label).getText())
                .toList();
          });

      assertThat(shown)
          .contains("The change helped:")
          .anyMatch(text -> text.endsWith("Learning rate: 0.00002 → 0.001"));
      assertThat(window.opened()).hasSize(2).endsWith("a");
    }
  }

  @Test
  void saysNothingAboutAFirstModel() throws Exception {
    List<String> caveats = List.of(Improvement.NO_EARLIER_MODEL);

    assertThat(
            shownFor(
                new Improvement(
                    "unknown", "", 0, null, null, null, null, 0, 0, caveats, "", null, null)))
        .isEmpty();
  }

  @Test
  void showsOnlyWhatTheMasterFindsRelevant() throws Exception {
    Improvement unknown =
        new Improvement(
            "unknown",
            "b",
            0,
            null,
            null,
            null,
            null,
            0,
            0,
            List.of(Improvement.NO_ANSWERS),
            "",
            null,
            null);

    assertThat(shownFor(unknown.with(new Improvement.Relevance(true, false)))).isNotEmpty();
    assertThat(shownFor(unknown.with(new Improvement.Relevance(false, true)))).isEmpty();
  }

  @Test
  void offersToAskAgainAfterAFailure() throws Exception {
    assertThat(shownFor(Problem.of(ErrorCode.INTERNAL, "It broke.")))
        .hasSize(2)
        .first()
        .asString()
        .contains("nicht laden");
  }
}
