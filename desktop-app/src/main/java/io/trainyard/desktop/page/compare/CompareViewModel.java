package io.trainyard.desktop.page.compare;

import io.trainyard.client.RunsClient;
import io.trainyard.client.compare.Comparison;
import io.trainyard.client.compare.NetworkComparison;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.cluster.ClusterApi;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.shared.curves.RunTelemetry;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.theme.ThemePalette;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.value.ChangeListener;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import org.jspecify.annotations.Nullable;

/** The selected runs, their live data and their comparison. */
public final class CompareViewModel implements AutoCloseable {
  private static final String VIEW = "compare";

  private final PageContext context;
  private final ObservableList<ComparedRun> runs = FXCollections.observableArrayList();
  private final ReadOnlyObjectWrapper<@Nullable Comparison> comparison =
      new ReadOnlyObjectWrapper<>();
  private final ChangeListener<ClusterSnapshot> clusterListener =
      (property, before, now) -> clusterChanged(now);
  private final ReadOnlyObjectWrapper<NetworkComparison> networks =
      new ReadOnlyObjectWrapper<>(NetworkComparison.NONE);
  private List<String> idsOfNetworks = List.of();
  private List<String> selectedIds;
  private boolean loading;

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

  ObservableList<ComparedRun> runs() {
    return runs;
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
    List<String> more = new ArrayList<>(selectedIds);
    more.add(runId);
    show(more);
  }

  public void remove(String runId) {
    show(selectedIds.stream().filter(id -> !id.equals(runId)).toList());
  }

  /** Returns the runs that can be added, newest first. */
  public List<RunView> addableRuns() {
    if (selectedIds.size() >= Comparison.MAX_RUNS) {
      return List.of();
    }
    return context.snapshot().runs().stream()
        .filter(run -> !selectedIds.contains(run.runId()))
        .toList();
  }

  private void clusterChanged(ClusterSnapshot snapshot) {
    boolean missing = runs.size() < selectedIds.size();
    boolean active = runs.stream().anyMatch(run -> hasNewResults(snapshot, run));
    for (ComparedRun run : runs) {
      snapshot.run(run.runId()).ifPresent(now -> run.data().updateAttempts(now.attempts()));
    }
    if (missing) {
      updateRuns(snapshot);
    }
    if (missing || active || comparison.get() == null) {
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

  private void updateRuns(ClusterSnapshot snapshot) {
    for (ComparedRun run : List.copyOf(runs)) {
      if (!selectedIds.contains(run.runId())) {
        run.feed().close();
        runs.remove(run);
      }
    }
    for (String id : selectedIds) {
      if (runs.stream().noneMatch(run -> run.runId().equals(id))) {
        snapshot.run(id).ifPresent(this::follow);
      }
    }
  }

  private void follow(RunView run) {
    RunTelemetry telemetry = new RunTelemetry();
    telemetry.updateAttempts(run.attempts());
    runs.add(
        new ComparedRun(
            run, freeColour(), telemetry, context.live().follow(run.runId(), telemetry)));
  }

  /** A run keeps its colour when others are added or removed. */
  private int freeColour() {
    return ThemePalette.firstFree(runs.stream().map(ComparedRun::colour).toList());
  }

  /** Discards an answer if the selection has changed in the meantime. */
  private void load() {
    List<String> ids = ids();
    if (!Comparison.allows(ids.size())) {
      comparison.set(null);
      return;
    }
    loadNetworks(ids);
    if (loading) {
      return;
    }
    loading = true;
    context.start(
        BackgroundTask.unlisted(context.texts().get("compare.title"), progress -> compare(ids))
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
    return runs.stream().anyMatch(ComparedRun::isScript)
        ? new NetworkComparison(all.parameters(), List.of())
        : all;
  }

  private Comparison compare(List<String> ids) {
    RunsClient client = context.client().runs();
    return new SteeringTexts(context.texts())
        .translated(Comparison.of(client, ids, context.texts().modelNames()::of), client::find);
  }

  private List<String> ids() {
    return runs.stream().map(ComparedRun::runId).toList();
  }

  @Override
  public void close() {
    runs.forEach(run -> run.feed().close());
    context.connection().snapshot().removeListener(clusterListener);
  }
}
