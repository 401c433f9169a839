package io.trainyard.desktop.page.runs;

import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.theme.ThemePalette;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/**
 * The runs whose curves the charts show: the first ones of the table, except for those that the
 * user has hidden, and those that the user has added. Use it on the JavaFX thread.
 */
final class ChartedRuns {
  /** With more runs, two would have the same colour. */
  static final int MAX_RUNS = ThemePalette.SERIES;

  /** The colours change together, because each change updates all visible rows and the charts. */
  private final ReadOnlyObjectWrapper<Map<String, Integer>> colours =
      new ReadOnlyObjectWrapper<>(Map.of());

  private final Set<String> hidden = new HashSet<>();
  private final Set<String> added = new HashSet<>();
  private Supplier<Stream<RunView>> listed = Stream::empty;
  private List<RunView> runs = List.of();

  /** The index of the series colour of each run in the charts, by its id. */
  Map<String, Integer> colours() {
    return colours.get();
  }

  ReadOnlyObjectProperty<Map<String, Integer>> coloursProperty() {
    return colours.getReadOnlyProperty();
  }

  /** The runs in the charts, in the order of the table. */
  List<RunView> runs() {
    return runs;
  }

  /** Chooses again among the table's runs, in their order. A run that stays keeps its colour. */
  void update(Supplier<Stream<RunView>> inTable) {
    listed = inTable;
    List<String> wanted = new ArrayList<>();
    ids().filter(added::contains).limit(added.size()).forEach(wanted::add);
    ids()
        .limit(MAX_RUNS)
        .filter(id -> !hidden.contains(id) && !added.contains(id))
        .forEach(wanted::add);
    Set<String> charted = wanted.stream().limit(MAX_RUNS).collect(Collectors.toSet());
    runs =
        listed
            .get()
            .filter(run -> charted.contains(run.runId()))
            .distinct()
            .limit(charted.size())
            .toList();
    Map<String, Integer> next = new HashMap<>(colours());
    next.keySet().retainAll(charted);
    wanted.stream()
        .limit(MAX_RUNS)
        .filter(id -> !next.containsKey(id))
        .forEach(id -> next.put(id, ThemePalette.firstFree(next.values())));
    if (!next.equals(colours())) {
      colours.set(Map.copyOf(next));
    }
  }

  /** Lists each id once: the row of a group stands for its best run, which may have a row, too. */
  private Stream<String> ids() {
    return listed.get().map(RunView::runId).distinct();
  }

  /** Hides the curve of a run, or shows it again. */
  void toggle(String runId) {
    if (colours().containsKey(runId)) {
      hidden.add(runId);
      added.remove(runId);
    } else {
      hidden.remove(runId);
      added.add(runId);
    }
    update(listed);
  }
}
