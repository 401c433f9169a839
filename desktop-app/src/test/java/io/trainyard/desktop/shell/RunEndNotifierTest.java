package io.trainyard.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.internal.runs.RunField.Fact;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.context.UserNotifications.Kind;
import io.trainyard.desktop.context.UserNotifications.Notification;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.SampleRuns;
import io.trainyard.desktop.page.SampleScripts;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.page.run.TestMaster;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunEndNotifierTest {
  @TempDir Path folder;

  private final TestMaster master = new TestMaster();
  private final FakeConnection cluster = new FakeConnection(master.client());
  private final FakeWindow window = new FakeWindow();

  @AfterEach
  void close() {
    master.close();
  }

  private RunEndNotifier notifier(RunView... runs) {
    cluster.setRuns(runs);
    return new RunEndNotifier(window.context(cluster, folder));
  }

  private static RunView guessing(String id) {
    return SampleRuns.run(
        id,
        RunState.SUCCEEDED,
        run -> {
          run.withObject("/result").remove("estimate");
          var confusion = run.withObject("/result").putArray("confusion");
          confusion.addArray().add(0).add(4);
          confusion.addArray().add(0).add(6);
        });
  }

  @Test
  void tellsWhenARunHasEnded() {
    try (RunEndNotifier notifier = notifier(SampleRuns.run("a", RunState.RUNNING))) {
      cluster.setRuns(SampleRuns.run("a", RunState.FAILED));
    }

    assertThat(window.notifications())
        .singleElement()
        .returns("a has failed", Notification::title)
        .returns(Kind.ERROR, Notification::kind);
  }

  @Test
  void aScriptEndsWithItsValidationMetric() {
    Consumer<ObjectNode> validated =
        json -> json.withObject("/script/summary/latest").put("val/loss", 0.5).remove("val/acc");
    RunView ended = SampleScripts.run("s", RunState.SUCCEEDED, validated);
    notifier().showOne(ended);

    assertThat(window.notifications().getFirst().text()).isEqualTo("0.5 val/loss");
    assertThat(Fact.SCORE.valueOf(ended)).isEqualTo(0.5);
  }

  @Test
  void calledNoSuccessIfTheRunHasOnlyGuessed() {

    try (RunEndNotifier notifier = notifier(SampleRuns.run("a", RunState.RUNNING))) {
      cluster.setRuns(guessing("a"));
      window.tasks().doAll();
    }

    assertThat(window.notifications())
        .singleElement()
        .returns("a is not clearly better than guessing", Notification::title)
        .returns(Kind.WARNING, Notification::kind);
  }

  @Test
  void theSummaryNamesTheRunWithTheBestEstimate() {
    new RunEndNotifier(window.context(cluster, folder))
        .showSeveral(
            List.of(SampleRuns.estimated("a", 0.8, 0.99), SampleRuns.estimated("b", 0.912, 0.85)));

    assertThat(window.notifications().get(0).text()).endsWith("Best expected score: 91 %, b");
  }

  @Test
  void severalEndingsBecomeOneSummary() {
    RunView b = SampleRuns.run("b", RunState.RUNNING);
    try (RunEndNotifier notifier = notifier(SampleRuns.run("a", RunState.RUNNING), b)) {
      cluster.setRuns(SampleRuns.run("a", RunState.CANCELLED), b);
      cluster.setRuns(
          SampleRuns.run("a", RunState.CANCELLED), SampleRuns.run("b", RunState.FAILED));
    }

    List<Notification> shown = window.notifications();
    assertThat(shown).hasSize(2);
    assertThat(shown.get(1).topic()).isEqualTo(shown.get(0).topic());
    assertThat(shown.get(1).title()).isEqualTo("2 runs have ended");
    assertThat(shown.get(1).text()).startsWith("1 failed, 1 cancelled.");
  }

  @Test
  void runsOfDifferentDatasetsAreNeitherRankedNorCompared() {
    RunView other = SampleRuns.run("b", RunState.SUCCEEDED, run -> run.put("datasetId", "other"));

    new RunEndNotifier(window.context(cluster, folder))
        .showSeveral(List.of(SampleRuns.estimated("a", 0.8, 0.99), other));

    assertThat(window.notifications().get(0).text()).isEqualTo("2 succeeded.");
    assertThat(window.notifications().get(0).actions().get(0).label()).isEqualTo("Show runs");
  }

  @Test
  void guessingIsNoSuccessInTheSummaryOrTheStatusBar() {
    PageContext context = window.context(cluster, folder);

    new RunEndNotifier(context)
        .showSeveral(List.of(SampleRuns.estimated("a", 0.8, 0.99), guessing("b")));

    assertThat(window.notifications().get(0).text()).startsWith("1 succeeded, 1 near chance.");
    assertThat(RunEndNotifier.title(context.texts(), guessing("b")))
        .isEqualTo("b is not clearly better than guessing");
  }

  @Test
  void warnsOnceWhenAScriptFallsSilent() {
    try (RunEndNotifier notifier = notifier(SampleScripts.run("s", RunState.RUNNING))) {
      cluster.setRuns(SampleScripts.silent("s"));
      cluster.setRuns(SampleScripts.silent("s"), SampleRuns.run("a", RunState.RUNNING));

      assertThat(window.notifications())
          .extracting(Notification::title)
          .containsExactly("No contact with s");
    }
  }
}
