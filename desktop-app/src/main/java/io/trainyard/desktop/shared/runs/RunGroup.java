package io.trainyard.desktop.shared.runs;

import io.trainyard.client.compare.SharedItems;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.search.SearchView;
import io.trainyard.contract.search.Trial;
import io.trainyard.desktop.text.RunTexts;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs that share a row of a table: the trials of a search, or the runs with the same setting.
 * Immutable.
 *
 * @param runs newest first, at least one
 * @param search the search of the trials; null for others, and until it is loaded
 * @param open whether the table also shows each run, below the row of the group
 */
public record RunGroup(String id, List<RunView> runs, @Nullable SearchView search, boolean open) {
  public RunGroup {
    runs = List.copyOf(runs);
  }

  /** The id of the search whose trials these are; empty for runs with the same setting. */
  public Optional<String> searchId() {
    Trial trial = runs.get(0).trial();
    return trial != null && trial.searchId().equals(id) ? Optional.of(id) : Optional.empty();
  }

  public String title() {
    if (search != null) {
      return RunTexts.name(search.name(), search.dataset(), "search", search.searchId());
    }
    return searchId().map(RunTexts::shortId).orElse(id);
  }

  /**
   * The best run: of a search its best trial, otherwise the one with the best score on shared
   * items.
   */
  public RunView best() {
    String bestTrial = search == null ? null : search.bestRunId();
    SharedItems shared = SharedItems.of(runs);
    Function<RunView, @Nullable Score> score =
        run -> run.script() == null ? shared.score(run) : run.script().summary().score();
    return runs.stream()
        .filter(run -> run.runId().equals(bestTrial))
        .findFirst()
        .or(() -> runs.stream().min(Comparator.comparing(score, Score.BEST_FIRST)))
        .orElse(runs.get(0));
  }

  boolean isActive() {
    return runs.stream().anyMatch(run -> !run.state().isTerminal());
  }
}
