package io.trainyard.desktop.page.home;

import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.search.SearchView;
import io.trainyard.desktop.shared.runs.RunEntry;
import java.util.Comparator;
import java.util.List;

/**
 * The runs on the page Home.
 *
 * @param active running ones first, then paused ones
 * @param waiting in queue order
 * @param ended runs, and searches with their trials, most recently ended first
 */
record HomeViewModel(List<RunView> active, List<RunView> waiting, List<RunEntry> ended) {
  private static final Comparator<RunView> QUEUE =
      Comparator.comparingInt(RunView::priority).reversed().thenComparing(RunView::submittedAt);

  static HomeViewModel of(List<RunView> runs, List<SearchView> searches) {
    List<RunView> active =
        runs.stream()
            .filter(run -> !run.state().isTerminal() && run.state() != RunState.QUEUED)
            .sorted(
                Comparator.comparing((RunView run) -> run.state() == RunState.PAUSED)
                    .thenComparing(RunView::submittedAt))
            .toList();
    List<RunView> waiting =
        runs.stream().filter(run -> run.state() == RunState.QUEUED).sorted(QUEUE).toList();
    List<RunEntry> ended =
        RunEntry.bySearch(runs.stream().filter(run -> !run.archived()).toList(), searches).stream()
            .filter(RunEntry::hasEnded)
            .sorted(Comparator.comparing(RunEntry::endedAt).reversed())
            .toList();
    return new HomeViewModel(active, waiting, ended);
  }
}
