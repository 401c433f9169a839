package io.trainyard.desktop.shared.runs;

import io.trainyard.contract.internal.runs.RunField;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.search.SearchConclusion;
import io.trainyard.contract.search.SearchView;
import io.trainyard.desktop.text.RunTexts;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What a row of a table of runs shows. Immutable.
 *
 * @param run the run, or the best run of a group
 * @param group null for a single run
 */
public record RunEntry(RunView run, @Nullable RunGroup group) {
  public static RunEntry of(RunView run) {
    return new RunEntry(run, null);
  }

  static RunEntry of(RunGroup group) {
    return new RunEntry(group.best(), group);
  }

  /** One entry for each search with all its trials, and one for each other run. */
  public static List<RunEntry> bySearch(List<RunView> runs, List<SearchView> searches) {
    return new RunGrouping.BySearch().entries(runs, byId(searches), Set.of());
  }

  public static Map<String, SearchView> byId(List<SearchView> searches) {
    return searches.stream()
        .collect(Collectors.toMap(SearchView::searchId, Function.identity(), (a, b) -> a));
  }

  public String id() {
    return group == null ? run.runId() : group.id();
  }

  /** The run, or all runs of the group. */
  public List<RunView> runs() {
    return group == null ? List.of(run) : group.runs();
  }

  /**
   * The run whose value of the field the row shows. A search shows its best trial. Another group
   * shows the best value of a metric, and a setting only if all its runs agree.
   */
  public Optional<RunView> runFor(RunField field) {
    if (group == null || searchId().isPresent()) {
      return Optional.of(run);
    } else if (field instanceof RunField.Logged) {
      return runs().stream().min(field.order(field.highestFirst()));
    }
    return Optional.of(run).filter(_ -> runs().stream().map(field::keyOf).distinct().count() == 1);
  }

  /** The search whose trials it shows; empty for runs. */
  public Optional<String> searchId() {
    return group == null ? Optional.empty() : group.searchId();
  }

  /** Returns the conclusion of a search; null for a run, and while the search has none. */
  public @Nullable SearchConclusion conclusion() {
    return group == null || group.search() == null ? null : group.search().conclusion();
  }

  /** Whether the run has ended, or all runs of the group and the search itself. */
  public boolean hasEnded() {
    SearchView search = group == null ? null : group.search();
    return runs().stream().allMatch(run -> run.state().isTerminal())
        && (search == null || search.endedAt() != null);
  }

  /** When the run ended, or the last run of the group. */
  public Instant endedAt() {
    return runs().stream().map(RunTexts::endedAt).max(Comparator.naturalOrder()).orElseThrow();
  }
}
