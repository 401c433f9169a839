package io.trainyard.desktop.page.home;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.page.SampleRuns;
import io.trainyard.desktop.shared.runs.RunEntry;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class HomeViewModelTest {
  @Test
  void sortsTheQueueByPriorityThenSubmission() {
    RunView early = queued("early", "2026-11-23T20:00:00Z", 0);
    RunView late = queued("late", "2026-11-23T21:00:00Z", 0);
    RunView urgent = queued("urgent", "2026-11-23T22:00:00Z", 5);

    HomeViewModel viewModel = HomeViewModel.of(List.of(late, early, urgent), List.of());

    assertThat(viewModel.waiting())
        .extracting(RunView::runId)
        .containsExactly("urgent", "early", "late");
  }

  @Test
  void listsRunningBeforePausedRunsAndTheNewestFinishedFirst() {
    RunView paused = SampleRuns.run("paused", RunState.PAUSED);
    RunView running = SampleRuns.run("running", RunState.RUNNING);
    RunView old = ended("old", "2026-11-23T20:00:00Z");
    RunView fresh = ended("fresh", "2026-11-23T21:00:00Z");

    HomeViewModel viewModel = HomeViewModel.of(List.of(paused, old, running, fresh), List.of());

    assertThat(viewModel.active()).extracting(RunView::runId).containsExactly("running", "paused");
    assertThat(viewModel.ended()).extracting(RunEntry::id).containsExactly("fresh", "old");
  }

  @Test
  void hasOneLineForEachSearchThatHasEnded() {
    RunView single = ended("single", "2026-11-23T20:30:00Z");
    List<RunView> runs =
        List.of(
            trial("t1", "done", RunState.SUCCEEDED, "2026-11-23T20:00:00Z"),
            trial("t2", "done", RunState.CANCELLED, "2026-11-23T21:00:00Z"),
            trial("t3", "active", RunState.SUCCEEDED, "2026-11-23T21:00:00Z"),
            trial("t4", "active", RunState.RUNNING, null),
            single);

    HomeViewModel viewModel = HomeViewModel.of(runs, List.of());

    assertThat(viewModel.ended()).extracting(RunEntry::id).containsExactly("done", "single");
  }

  private static RunView trial(String id, String search, RunState state, @Nullable String endedAt) {
    return SampleRuns.run(
        id,
        state,
        run ->
            run.put("endedAt", endedAt)
                .putObject("trial")
                .put("searchId", search)
                .put("number", 1));
  }

  private static RunView queued(String id, String at, int priority) {
    return SampleRuns.run(
        id, RunState.QUEUED, run -> run.put("submittedAt", at).put("priority", priority));
  }

  private static RunView ended(String id, String at) {
    return SampleRuns.run(id, RunState.SUCCEEDED, run -> run.put("endedAt", at));
  }
}
