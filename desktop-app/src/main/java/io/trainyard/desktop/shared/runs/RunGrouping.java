package io.trainyard.desktop.shared.runs;

import io.trainyard.contract.internal.runs.RunField;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.search.SearchView;
import io.trainyard.contract.search.Trial;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Decides which runs share a row of the table. */
public sealed interface RunGrouping {
  /** What desktop.json remembers. */
  String id();

  /** The id of the group of a run; null if the run has its own row. */
  @Nullable String groupOf(RunView run);

  /** Returns the entries of the rows: single runs, then groups. Open groups show their runs. */
  default List<RunEntry> entries(
      List<RunView> runs, Map<String, SearchView> searches, Set<String> openGroups) {
    List<RunEntry> entries = new ArrayList<>();
    Map<String, List<RunView>> groups = new LinkedHashMap<>();
    for (RunView run : runs) {
      String group = groupOf(run);
      if (group == null) {
        entries.add(RunEntry.of(run));
      } else {
        groups.computeIfAbsent(group, id -> new ArrayList<>()).add(run);
      }
    }
    groups.forEach((id, members) ->
        entries.add(
            RunEntry.of(new RunGroup(id, members, searches.get(id), openGroups.contains(id)))));
    return entries;
  }

  /** Each run has its own row. */
  record None() implements RunGrouping {

    @Override
    public String id() {
      return "none";
    }

    @Override
    public @Nullable String groupOf(RunView run) {
      return null;
    }
  }

  /** The trials of a search share a row. */
  record BySearch() implements RunGrouping {
    @Override
    public String id() {
      return "search";
    }

    @Override
    public @Nullable String groupOf(RunView run) {
      Trial trial = run.trial();
      return trial == null ? null : trial.searchId();
    }
  }

  /** The runs with the same value of a field share a row. */
  record ByField(RunField field, FieldTexts names) implements RunGrouping {
    @Override
    public String id() {
      return field.id();
    }

    /** Returns only the value, because the button above the table names the field. */
    @Override
    public String groupOf(RunView run) {
      return names.groupOf(field, run);
    }
  }
}
