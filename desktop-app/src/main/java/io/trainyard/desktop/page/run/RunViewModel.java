package io.trainyard.desktop.page.run;

import io.trainyard.client.RunsClient;
import io.trainyard.client.compare.EarlyStopping;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.contract.run.ContinueRequest;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.SteerRequest;
import io.trainyard.desktop.chart.ChartFlag;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.live.LiveFeeds.Feed;
import io.trainyard.desktop.page.PageContext;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.Selection;
import io.trainyard.desktop.text.RunTexts;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.beans.value.ChangeListener;
import org.jspecify.annotations.Nullable;

/** State and actions of the page of one run. Use it on the JavaFX thread. */
public final class RunViewModel implements AutoCloseable {
  private final PageContext context;
  private final RunChartFlags chartFlags;
  private final ReadOnlyObjectWrapper<@Nullable RunView> run = new ReadOnlyObjectWrapper<>();
  private final ReadOnlyObjectWrapper<RunTelemetry> telemetry =
      new ReadOnlyObjectWrapper<>(new RunTelemetry());
  private final ReadOnlyObjectWrapper<List<ChartFlag>> flags =
      new ReadOnlyObjectWrapper<>(List.of());

  private final ReadOnlyStringWrapper title = new ReadOnlyStringWrapper("");
  private final ReadOnlyBooleanWrapper requestPending = new ReadOnlyBooleanWrapper(false);
  private final Map<Long, Instant> checkpoints = new TreeMap<>();
  private final ChangeListener<ClusterSnapshot> clusterListener =
      (property, before, now) -> clusterChanged(now);
  private final Selection selection = new Selection();
  private @Nullable String runId;
  private @Nullable RunView summary;
  private @Nullable Feed feed;
  private boolean loading;

  public RunViewModel(PageContext context) {
    this.context = context;
    this.chartFlags = new RunChartFlags(context.texts());
    title.set(context.texts().get("run.title"));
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

  /** Whether an action is in progress. */
  public ReadOnlyBooleanProperty requestPending() {
    return requestPending.getReadOnlyProperty();
  }

  /** Switches to another run. */
  public void show(String id) {
    if (id.equals(runId)) {
      return;
    }
    selection.changed();
    closeFeed();
    runId = id;
    summary = null;
    loading = false;
    checkpoints.clear();
    run.set(null);

    title.set(
        context
            .connection()
            .snapshot()
            .get()
            .run(id)
            .map(RunTexts::name)
            .orElse(RunTexts.shortId(id)));
    RunTelemetry fresh = new RunTelemetry();
    telemetry.set(fresh);
    feed = context.live().follow(id, fresh);
    load();
  }

  private void closeFeed() {
    Feed open = feed;
    if (open != null) {
      open.close();
      feed = null;
    }
  }

  private void clusterChanged(ClusterSnapshot snapshot) {
    String id = runId;
    if (id != null) {
      snapshot
          .run(id)
          .filter(now -> !now.equals(summary))
          .ifPresent(
              now -> {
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
            BackgroundTask.unlisted(id, progress -> runs().find(id))
                .onSuccess(
                    loaded -> {
                      loading = false;
                      showRun(loaded);
                      reloadIfChanged(from);
                    })
                .onFailure(
                    failure -> {
                      loading = false;
                      loadFailed(from, failure);
                    })));
  }

  /** Reports only the first failure; the next update of the run list retries. */
  private void loadFailed(@Nullable RunView from, Exception failure) {
    summary = null;
    if (from == null) {
      context.notifications().failed(text("run.loadFailed"), failure);
    }
  }

  /** Loads again if the run changed during the load. */
  private void reloadIfChanged(@Nullable RunView from) {
    RunView newest = summary;
    if (newest != null && !newest.equals(from)) {
      load();
    }
  }

  private void showRun(RunView next) {
    Checkpoint checkpoint = next.checkpoint();
    if (checkpoint != null && checkpoint.iteration() > 0) {
      checkpoints.putIfAbsent(checkpoint.iteration(), context.clock().instant());
    }
    telemetry.get().updateAttempts(next.attempts());
    title.set(RunTexts.name(next));
    flags.set(chartFlags.of(next, checkpoints));
    run.set(next);
  }

  void steer(SteerRequest request) {
    send(
        "run.action.steer", (runs, id) -> runs.steer(id, request), context.connection()::updateRun);
  }

  /** Sets the learning rate back. A run that has diverged goes on from its best network. */
  public void undoRateChange() {
    RunView now = run.get();
    if (now != null && RateChange.hasDiverged(now)) {
      int left =
          EarlyStopping.plannedEpochs(now) - Objects.requireNonNull(now.checkpoint()).epoch();
      continueRun(new ContinueRequest(Math.max(1, left)));
    } else if (now != null) {
      RateChange.undoable(now).ifPresent(change -> steer(new SteerRequest(change.from(), null)));
    }
  }

  private void continueRun(ContinueRequest request) {
    send(
        "runs.command.continue",
        (runs, id) -> runs.proceed(id, request),
        created -> {
          context.connection().updateRun(created);
          context.navigation().openRun(created.runId());
        });
  }

  private void send(
      String key, BiFunction<RunsClient, String, RunView> call, Consumer<RunView> answer) {
    String id = runId;
    if (id == null) {
      return;
    }
    requestPending.set(true);
    context
        .run(title(key), progress -> call.apply(runs(), id), answer)
        .onEnd(() -> requestPending.set(false));
  }

  private String title(String key) {
    RunView shown = run.get();
    return shown == null ? text(key) : new RunTexts(context.texts()).request(text(key), shown);
  }

  private RunsClient runs() {
    return context.connection().client().runs();
  }

  private String text(String key, Object... given) {
    return context.texts().get(key, given);
  }

  @Override
  public void close() {
    closeFeed();
    context.connection().snapshot().removeListener(clusterListener);
  }
}
