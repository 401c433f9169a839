package io.trainyard.desktop.shared.choice;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.run.CloneRequest;
import io.trainyard.contract.run.ContinueRequest;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.NetworkPreview;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.SubmitAnswer;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.page.DialogAnswers;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.SampleNetworks;
import io.trainyard.desktop.page.SampleRuns;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.page.run.TestMaster;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RunStarterTest {
  private static final String PREVIEW = "/api/v1/runs/a/clone/preview";

  @TempDir Path folder;
  private final TestMaster master = new TestMaster();
  private final FakeWindow window = new FakeWindow();

  /** A hundred epochs take eight hours, and one takes five minutes. No time applies. */
  private final Deque<Object> previews =
      new ArrayDeque<>(List.of(preview(100, 28_800), preview(1, 298), preview(1, 298)));

  @BeforeEach
  void answer() throws Exception {
    WindowThread.start();
    master
        .onEach(SampleNetworks.PATH, previews::remove)
        .onEach(PREVIEW, previews::remove)
        .on("/send_task/", new SubmitAnswer("b", "accepted", RunState.QUEUED, "", ""))
        .on("/api/v1/runs/a/", SampleRuns.run("b", RunState.QUEUED));
  }

  @AfterEach
  void close() {
    master.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"submit", "clone", "continue", "retry"})
  void asksBeforeALongRunAndStartsNothingWithoutAnAnswer(String way) throws Exception {
    assertThat(start(way, "Cancel"))
        .contains("This takes about 8 hours", "Quick run (about 5 minutes)");

    assertThat(master.requests()).allMatch(request -> request.endsWith("/preview"));
    assertThat(window.failures()).isEmpty();
    assertThat(window.opened()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "submit, Quick, /send_task/, 1",
    "submit, Start, /send_task/, 100",
    "clone, Quick, /api/v1/runs/a/, 1",
    "continue, Quick, /api/v1/runs/a/, 1",
    "continue, Start, /api/v1/runs/a/, 100",
    "retry, Quick, /api/v1/runs/a/, 1"
  })
  void startsTheRunThatTheUserChooses(String way, String answer, String path, int epochs)
      throws Exception {
    start(way, answer);

    assertThat(master.body(path)).containsPattern("\"epochs\":" + epochs + "\\b");
    assertThat(window.opened()).containsExactly("b");
  }

  @ParameterizedTest
  @CsvSource({"submit, /send_task/", "clone, /api/v1/runs/a/", "retry, /api/v1/runs/a/"})
  void theQuickRunHasATimeWhereOneApplies(String way, String path) throws Exception {
    Hyperparameters timed =
        Hyperparameters.defaultsOf(ModelType.CNN).with(HyperparameterCatalog.TIME, "8m");
    previews.addFirst(
        new NetworkPreview(ModelType.CNN, timed, "", List.of(), List.of(), 0, 0, 480, null));
    previews.addFirst(preview(100, 1920));

    assertThat(start(way, "Quick")).contains("Quick run (about 8 minutes)");
    assertThat(master.body(path)).contains("\"time\":\"quick\"").doesNotContain("epochs");
  }

  @Test
  void tenMinutesNeedNoQuestion() throws Exception {
    previews.addFirst(preview(100, 600));

    assertThat(start("submit", "Cancel")).isEmpty();
    assertThat(window.opened()).containsExactly("b");
  }

  @Test
  void offersNoQuickRunThatTakesNearlyAsLong() throws Exception {
    previews.addFirst(preview(100, 29_000));
    previews.addFirst(preview(100, 29_000));

    assertThat(start("submit", "Cancel")).isNotEmpty().noneMatch(text -> text.contains("uick"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"submit", "clone", "continue", "retry"})
  void aMasterWithoutTheRouteStartsTheRunWithoutAQuestion(String way) throws Exception {
    previews.addFirst(Problem.of(ErrorCode.NOT_FOUND, "There is no such route."));

    assertThat(start(way, "Cancel")).isEmpty();
    assertThat(window.opened()).containsExactly("b");
  }

  @ParameterizedTest
  @ValueSource(strings = {"submit", "clone", "continue", "retry"})
  void aFailedEstimateStartsNothing(String way) throws Exception {
    previews.addFirst(Problem.of(ErrorCode.INTERNAL, "The estimate has failed."));

    start(way, "Start");

    assertThat(master.requests()).allMatch(request -> request.endsWith("/preview"));
    assertThat(window.failures()).hasSize(1);
  }

  private List<String> start(String way, String answer) throws Exception {
    PageContext context = window.context(new FakeConnection(master.client()), folder);
    RunStarter starter = new RunStarter(context);
    context.run(
        way,
        progress ->
            switch (way) {
              case "submit" -> starter.submit(null, TaskRequest.DEFAULTS.withEpochs(100));
              case "clone" -> starter.vary("a", CloneRequest.SAME).runId();
              case "continue" -> starter.proceed("a", new ContinueRequest(100, null)).runId();
              default -> starter.retry("a").runId();
            },
        window::openRun);
    return WindowThread.get(() -> DialogAnswers.answer(answer, window.tasks()::doAll));
  }

  private static NetworkPreview preview(int epochs, long seconds) {
    Hyperparameters settings = Hyperparameters.defaultsOf(ModelType.CNN).withEpochs(epochs);
    return new NetworkPreview(
        ModelType.CNN, settings, "", List.of(), List.of(), 0, 0, seconds, null);
  }
}
