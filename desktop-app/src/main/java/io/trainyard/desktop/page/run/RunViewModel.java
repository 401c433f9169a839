package io.trainyard.desktop.page.run;

import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.script.Resumption;
import io.trainyard.desktop.chart.ChartFlag;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.live.LiveFeeds.Feed;
import io.trainyard.desktop.shared.curves.RunTelemetry;
import io.trainyard.desktop.shared.runs.RemainingTime;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.Selection;
import io.trainyard.desktop.text.RunTexts;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.beans.value.ChangeListener;
import org.jspecify.annotations.Nullable;

/** The state of the page of one run. */
public final class RunViewModel implements AutoCloseable {
  private final PageContext context;
  private final RunChartFlags chartFlags;
  private final ReadOnlyObjectWrapper<@Nullable RunView> run = new ReadOnlyObjectWrapper<>();
  private final ReadOnlyObjectWrapper<RunTelemetry> telemetry =
      new ReadOnlyObjectWrapper<>(new RunTelemetry());
  private final ReadOnlyObjectWrapper<List<ChartFlag>> flags =
      new ReadOnlyObjectWrapper<>(List.of());

  private final ReadOnlyStringWrapper title = new ReadOnlyStringWrapper("");
  private final Map<Long, Instant> checkpoints = new TreeMap<>();
  private final ChangeListener<ClusterSnapshot> clusterListener =
      (property, before, now) -> clusterChanged(now);
  private final Selection selection = new Selection();
  private @Nullable String runId;
  private @Nullable RunView summary;
  private Feed feed = () -> {};
  private boolean loading;

  public RunViewModel(PageContext context) {
    this.context = context;
    this.chartFlags = new RunChartFlags(context.texts());
    context.connection().snapshot().addListener(clusterListener);
  }

  /** The run; null until it is loaded. */
  public ReadOnlyObjectProperty<@Nullable RunView> run() {
    return run.getReadOnlyProperty();
  }

  /** Metrics and log lines; a new object for each run. */
  public ReadOnlyObjectProperty<RunTelemetry> telemetry() {
    return telemetry.getReadOnlyProperty();
  }

  public ReadOnlyObjectProperty<List<ChartFlag>> flags() {
    return flags.getReadOnlyProperty();
  }

  public ReadOnlyStringProperty title() {
    return title.getReadOnlyProperty();
  }

  public void show(String id) {
    if (id.equals(runId)) {
      return;
    }
    selection.changed();
    runId = id;
    summary = null;
    loading = false;
    checkpoints.clear();
    run.set(null);
    title.set(context.snapshot().run(id).map(RunTexts::name).orElse(RunTexts.shortId(id)));
    follow(id);
    load();
  }

  private void follow(String id) {
    feed.close();
    RunTelemetry fresh = new RunTelemetry();
    telemetry.set(fresh);
    feed = context.live().follow(id, fresh);
  }

  private static @Nullable Resumption resumption(RunView run) {
    return run.script() == null ? null : run.script().resumed();
  }

  private void clusterChanged(ClusterSnapshot snapshot) {
    String id = runId;
    if (id != null) {
      snapshot
          .run(id)
          // A list has neither the files nor the settings of a script.
          .filter(
              now -> !now.equals(summary) || (now.script() != null && !now.state().isTerminal()))
          .ifPresent(now -> {
            summary = now;
            load();
          });
    }
  }

  /** Loads the complete run; the list of all runs contains summaries only. */
  private void load() {
    String id = runId;
    if (loading || id == null) {
      return;
    }
    loading = true;
    RunView from = summary;
    context.start(
        selection.guard(
            BackgroundTask.unlisted(id, progress -> context.client().runs().find(id))
                .onSuccess(loaded -> {
                  loading = false;
                  showRun(loaded);
                  if (summary != null && !summary.equals(from)) {
                    load();
                  }
                })
                .onFailure(failure -> {
                  loading = false;
                  loadFailed(from, failure);
                })));
  }

  /** Reports only the first failure; the next update of the run list retries. */
  private void loadFailed(@Nullable RunView from, Exception failure) {
    summary = null;
    if (from == null) {
      context.notifications().failed(context.texts().get("run.loadFailed"), failure);
    }
  }

  private void showRun(RunView next) {
    RunView shown = run.get();
    if (shown != null && !Objects.equals(resumption(shown), resumption(next))) {
      // The feed ended with the earlier attempt, whose curve may have been set aside.
      follow(next.runId());
    }
    Checkpoint checkpoint = next.checkpoint();
    if (checkpoint != null && checkpoint.iteration() > 0) {
      checkpoints.putIfAbsent(checkpoint.iteration(), context.clock().instant());
    }
    telemetry.get().updateAttempts(next.attempts());
    title.set(RunTexts.name(next));
    flags.set(chartFlags.of(next, checkpoints));
    if (run.get() == null && !next.state().isTerminal()) {
      RemainingTime.load(context, next, telemetry.get());
    }
    run.set(next);
  }

  @Override
  public void close() {
    feed.close();
    context.connection().snapshot().removeListener(clusterListener);
  }
}
