package io.trainyard.desktop.page.compare;

import io.trainyard.client.RunsClient;
import io.trainyard.client.compare.Comparison;
import io.trainyard.client.compare.NetworkComparison;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.telemetry.RunSeries;
import io.trainyard.desktop.cluster.ClusterApi;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.theme.ThemePalette;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.value.ChangeListener;
import org.jspecify.annotations.Nullable;

/** The selected runs, and their comparison while its table is visible. */
public final class CompareViewModel implements AutoCloseable {
  private static final String VIEW = "compare";
  private static final RunSeries NO_SERIES = new RunSeries(0, List.of(), null, null);

  private final PageContext context;
  private final ReadOnlyObjectWrapper<List<ComparedRun>> runs =
      new ReadOnlyObjectWrapper<>(List.of());
  private final ReadOnlyObjectWrapper<@Nullable Comparison> comparison =
      new ReadOnlyObjectWrapper<>();
  private final ChangeListener<ClusterSnapshot> clusterListener =
      (property, before, now) -> clusterChanged(now);
  private final ReadOnlyObjectWrapper<NetworkComparison> networks =
      new ReadOnlyObjectWrapper<>(NetworkComparison.NONE);
  private final Map<String, Integer> colours = new HashMap<>();
  private List<String> idsOfNetworks = List.of();
  private List<String> selectedIds;
  private boolean loading;
  private boolean tableVisible;

  /** The selection as saved in desktop.json. */
  record SavedSelection(List<String> runIds) {}

  public CompareViewModel(PageContext context) {
    this.context = context;
    this.selectedIds =
        context
            .preferences()
            .view(VIEW, SavedSelection.class, new SavedSelection(List.of()))
            .runIds();
    context.connection().snapshot().addListener(clusterListener);
    clusterChanged(context.snapshot());
  }

  /** The runs in their latest state. */
  ReadOnlyObjectProperty<List<ComparedRun>> runs() {
    return runs.getReadOnlyProperty();
  }

  /** The comparison takes several requests for each run, which would delay the charts. */
  void setTableVisible(boolean visible) {
    tableVisible = visible;
    load();
  }

  /** Differing settings and results; null while fewer than two runs are selected. */
  public ReadOnlyObjectProperty<@Nullable Comparison> comparison() {
    return comparison.getReadOnlyProperty();
  }

  ReadOnlyObjectProperty<NetworkComparison> networks() {
    return networks.getReadOnlyProperty();
  }

  /** Selects the runs to compare, at most {@link Comparison#MAX_RUNS}; skips unknown ones. */
  public void show(List<String> runIds) {
    selectedIds = runIds.stream().distinct().limit(Comparison.MAX_RUNS).toList();
    context.preferences().remember(VIEW, new SavedSelection(selectedIds));
    updateRuns(context.snapshot());
    load();
  }

  public void add(String runId) {
    List<String> more = new ArrayList<>(ids());
    more.add(runId);
    show(more);
  }

  public void remove(List<String> runIds) {
    show(selectedIds.stream().filter(id -> !runIds.contains(id)).toList());
  }

  /** Returns the runs that can be added, newest first. */
  public List<RunView> addableRuns() {
    if (runs.get().size() >= Comparison.MAX_RUNS) {
      return List.of();
    }
    return context.snapshot().runs().stream()
        .filter(run -> !selectedIds.contains(run.runId()))
        .toList();
  }

  private void clusterChanged(ClusterSnapshot snapshot) {
    List<String> before = ids();
    updateRuns(snapshot);
    boolean active = runs.get().stream().anyMatch(run -> hasNewResults(snapshot, run));
    if (!before.equals(ids()) || active || comparison.get() == null) {
      load();
    }
  }

  private boolean hasNewResults(ClusterSnapshot snapshot, ComparedRun run) {
    Optional<RunView> now = snapshot.run(run.runId());
    boolean endedMeanwhile =
        comparison.get() != null
            && comparison.get().outcomes().stream()
                .anyMatch(o -> o.runId().equals(run.runId()) && !o.state().isTerminal());
    return now.isPresent() && (!now.get().state().isTerminal() || endedMeanwhile);
  }

  /** A run keeps its colour when others are added or removed. */
  private void updateRuns(ClusterSnapshot snapshot) {
    colours.keySet().retainAll(selectedIds);
    selectedIds.forEach(id -> colours.putIfAbsent(id, ThemePalette.firstFree(colours.values())));
    runs.set(
        selectedIds.stream()
            .flatMap(id -> snapshot.run(id).stream())
            .map(run -> new ComparedRun(run, colours.getOrDefault(run.runId(), 0)))
            .toList());
  }

  /** Discards an answer if the selection has changed in the meantime. */
  private void load() {
    List<String> ids = ids();
    if (!tableVisible || !Comparison.allows(ids.size())) {
      comparison.set(null);
      return;
    }
    loadNetworks(ids);
    if (loading) {
      return;
    }
    loading = true;
    List<ComparedRun> listed = runs.get();
    context.start(
        BackgroundTask.unlisted(context.texts().get("compare.title"), progress -> compare(listed))
            .onSuccess(loaded -> {
              loading = false;
              if (ids.equals(ids())) {
                comparison.set(loaded);
              } else {
                load();
              }
            })
            .onFailure(failure -> {
              loading = false;
              if (!ids.equals(ids())) {
                load();
              } else if (comparison.get() == null) {
                String what = context.texts().get("compare.failed");
                context.notifications().failed(what, failure);
              }
            }));
  }

  /** The layers of a run never change, so they are loaded once for a selection. */
  private void loadNetworks(List<String> ids) {
    if (!ids.equals(idsOfNetworks)) {
      idsOfNetworks = ids;
      networks.set(NetworkComparison.NONE);
      context.start(
          BackgroundTask.unlisted(
                  VIEW, progress -> NetworkComparison.of(context.client().runs(), ids))
              .onSuccess(loaded -> networks.set(ids.equals(ids()) ? shown(loaded) : networks.get()))
              .onFailure(failure -> {
                // A run that was removed meanwhile has no layers to compare.
                if (ids.equals(ids()) && !ClusterApi.isNotFound(failure)) {
                  context
                      .notifications()
                      .failed(context.texts().get("compare.layersFailed"), failure);
                }
              }));
    }
  }

  /** The model of a script can differ from another in hundreds of layers. */
  private NetworkComparison shown(NetworkComparison all) {
    return runs.get().stream().anyMatch(ComparedRun::isScript)
        ? new NetworkComparison(all.parameters(), List.of())
        : all;
  }

  /** The list of runs has all that the table shows of a script, whose curves can be very long. */
  private Comparison compare(List<ComparedRun> listed) {
    RunsClient client = context.client().runs();
    Comparison all =
        Comparison.of(
            listed.stream().map(it -> it.isScript() ? it.run() : client.find(it.runId())).toList(),
            run -> run.script() == null ? Comparison.series(client, run) : NO_SERIES,
            context.texts().modelNames()::of);
    return new SteeringTexts(context.texts()).translated(all, client::find);
  }

  private List<String> ids() {
    return runs.get().stream().map(ComparedRun::runId).toList();
  }

  @Override
  public void close() {
    context.connection().snapshot().removeListener(clusterListener);
  }
}
