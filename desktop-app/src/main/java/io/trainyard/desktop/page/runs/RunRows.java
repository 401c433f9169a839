package io.trainyard.desktop.page.runs;

import io.trainyard.client.DatasetNames;
import io.trainyard.client.compare.SharedItems;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.search.SearchGoal;
import io.trainyard.contract.search.SearchView;
import io.trainyard.desktop.shared.runs.FieldTexts;
import io.trainyard.desktop.shared.runs.RunEntry;
import io.trainyard.desktop.shared.runs.RunGrouping;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyIntegerProperty;
import javafx.beans.property.ReadOnlyIntegerWrapper;
import javafx.collections.ObservableList;
import org.jspecify.annotations.Nullable;

/**
 * The rows of the runs table: the runs that match the filter, some of them in groups. Use it on the
 * JavaFX thread.
 */
final class RunRows {
  private static final int MAX_GOALS = 3;

  private final SortedRows<RunRow> shown = new SortedRows<>();
  private final Map<String, RunRow> byId = new HashMap<>();
  private final Set<String> openGroups = new HashSet<>();
  private final ReadOnlyIntegerWrapper checkChanges = new ReadOnlyIntegerWrapper();
  private final Supplier<DatasetNames> datasets;
  private @Nullable DatasetNames sortedWithNames;
  private SharedItems shared = SharedItems.of(List.of());
  private boolean checkingAll;

  /** The number of checked rows, with hidden and deleted ones; 0 saves a pass over all rows. */
  private int checkedRows;

  private List<RunView> runs = List.of();
  private List<RunView> matching = List.of();
  private Map<String, SearchView> searches = Map.of();
  private RunFilter filter = RunFilter.ALL;
  private Predicate<RunView> conditions = run -> true;
  private RunGrouping grouping = new RunGrouping.BySearch();

  RunRows(Supplier<DatasetNames> datasets) {
    this.datasets = datasets;
  }

  ObservableList<RunRow> shown() {
    return shown;
  }

  void sortBy(RunRowOrder order) {
    byId.values().forEach(RunRow::forgetSortValue);
    shown.sortBy(order);
  }

  /** Changes when rows are checked or unchecked. */
  ReadOnlyIntegerProperty checkChanges() {
    return checkChanges.getReadOnlyProperty();
  }

  /** All runs, newest first. */
  List<RunView> runs() {
    return runs;
  }

  /** The runs that match the filter, newest first. */
  List<RunView> matching() {
    return matching;
  }

  /** The metrics by which searches judge the matching runs, that of the newest search first. */
  List<String> goals() {
    return matching.stream()
        .flatMap(run -> Stream.ofNullable(run.trial()))
        .flatMap(trial -> Stream.ofNullable(searches.get(trial.searchId())))
        .flatMap(search -> Stream.ofNullable(search.goal()))
        .map(SearchGoal::metric)
        .distinct()
        .limit(MAX_GOALS)
        .toList();
  }

  /** What the listed runs are ranked by. */
  SharedItems shared() {
    return shared;
  }

  void filter(RunFilter next, FieldTexts names) {
    filter = next;
    conditions = next.conditions(names);
    update();
  }

  void group(RunGrouping next) {
    grouping = next;
    update();
  }

  /** Updates only changed rows, which preserves selection and scroll position. */
  void show(List<RunView> newest, List<SearchView> knownSearches) {
    boolean sameNumber = runs.size() == newest.size();
    runs = newest;
    searches = RunEntry.byId(knownSearches);
    update();
    if (!sameNumber) {
      forgetDeleted();
    }
  }

  private void forgetDeleted() {
    Set<String> known = runs.stream().map(RunView::runId).collect(Collectors.toSet());
    byId.entrySet()
        .removeIf(row -> !known.contains(row.getKey()) && !shown.contains(row.getValue()));
  }

  /** Shows or hides the single runs of a group. */
  void toggle(RunRow row) {
    String id = row.entry().get().id();
    if (!openGroups.remove(id)) {
      openGroups.add(id);
    }
    update();
  }

  private void update() {
    DatasetNames names = datasets.get();
    matching = runs.stream().filter(run -> filter.matches(run, names)).filter(conditions).toList();
    Set<RunRow> wanted = new LinkedHashSet<>(2 * matching.size());
    SharedItems ranked = SharedItems.of(matching);
    boolean changed = !names.equals(sortedWithNames) || !ranked.equals(shared);
    if (changed) {
      sortedWithNames = names;
      shared = ranked;
      byId.values().forEach(RunRow::forgetSortValue);
    }
    for (RunEntry entry : grouping.entries(matching, searches, openGroups)) {
      RunRow row = row(entry);
      wanted.add(row);
      changed |= row.update(entry, null);
      if (entry.group() != null && entry.group().open()) {
        for (RunView run : entry.runs()) {
          RunRow below = row(RunEntry.of(run));
          wanted.add(below);
          changed |= below.update(RunEntry.of(run), row);
        }
      }
    }
    shown.update(wanted, changed);
  }

  private RunRow row(RunEntry entry) {
    RunRow known = byId.get(entry.id());
    return known == null ? newRow(entry) : known;
  }

  private RunRow newRow(RunEntry entry) {
    RunRow row = new RunRow(entry);
    byId.put(entry.id(), row);
    row.checked()
        .addListener((o, before, now) -> {
          checkedRows += now ? 1 : -1;
          if (!checkingAll) {
            checkChanges.set(checkChanges.get() + 1);
          }
        });
    return row;
  }

  /** The checked rows, without those hidden by the filter. */
  List<RunRow> checked() {
    return checkedRows == 0
        ? List.of()
        : shown.stream().filter(row -> row.checked().get()).toList();
  }

  /** The rows for a command from a menu or button: the checked ones, else the selected ones. */
  List<RunRow> commandTargets(List<RunRow> selected) {
    List<RunRow> checked = checked();
    return checked.isEmpty() ? List.copyOf(selected) : checked;
  }

  /** The rows for a command on one row: all checked or selected ones if it is one, else itself. */
  List<RunRow> commandTargetsAt(RunRow row, List<RunRow> selected) {
    if (row.checked().get()) {
      return checked();
    }
    return selected.contains(row) ? List.copyOf(selected) : List.of(row);
  }

  /** Checks or unchecks all listed rows, and reports it as one change. */
  void checkAll(boolean on) {
    checkingAll = true;
    shown.forEach(row -> row.checked().set(on));
    checkingAll = false;
    checkChanges.set(checkChanges.get() + 1);
  }

  /** The runs of these rows, each once, also if its group is among the rows. */
  static List<RunView> runsOf(Collection<RunRow> rows) {
    Map<String, RunView> byId = new LinkedHashMap<>();
    for (RunRow row : rows) {
      row.entry().get().runs().forEach(run -> byId.putIfAbsent(run.runId(), run));
    }
    return List.copyOf(byId.values());
  }
}
