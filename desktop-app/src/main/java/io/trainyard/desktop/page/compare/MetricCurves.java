package io.trainyard.desktop.page.compare;

import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.telemetry.MetricRange;
import io.trainyard.contract.telemetry.SeriesQuery;
import io.trainyard.contract.telemetry.SeriesValues;
import io.trainyard.desktop.chart.AxisRange;
import io.trainyard.desktop.chart.ChartSeries;
import io.trainyard.desktop.chart.CurveData;
import io.trainyard.desktop.chart.LoadedCurve;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.task.BackgroundTask;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Loads one metric of the compared runs: the whole curves, and more points of a zoomed range. Use
 * it on the JavaFX thread.
 */
final class MetricCurves {
  /** The master has so many ready. For more, it reads all values. */
  private static final int MAX_WHOLE_POINTS = 1_000;

  /** Enough for every value of a thousand steps, also in a small chart. */
  private static final int MIN_DETAIL_POINTS = 1_200;

  private final PageContext context;
  private final String name;
  private final String x;
  private final Runnable changed;
  private final Request whole = new Request();
  private final Request detail = new Request();
  private List<@Nullable MetricRange> ranges = List.of();

  /** {@code changed} runs after each answer and each failure. */
  MetricCurves(PageContext context, String name, String x, Runnable changed) {
    this.context = context;
    this.name = name;
    this.x = x;
    this.changed = changed;
  }

  /** Loads what is missing, has failed, or may have grown. */
  void load(List<RunView> runs, @Nullable AxisRange zoom, double pixels) {
    var now = runs.stream().<@Nullable MetricRange>map(run -> run.metrics().get(name)).toList();
    boolean grown =
        !now.equals(ranges) || runs.stream().anyMatch(run -> run.state() == RunState.RUNNING);
    ranges = now;
    List<String> ids = runs.stream().map(RunView::runId).toList();
    // In steps of 100, or each pixel by which the window grows would cause a request.
    int points = Math.clamp(Math.round(pixels / 50) * 100, 100, SeriesQuery.MAX_POINTS);
    whole.send(
        ids.isEmpty()
            ? null
            : new SeriesQuery(ids, name, x, null, null, Math.min(points, MAX_WHOLE_POINTS)),
        grown);
    detail.send(
        ids.isEmpty() || zoom == null
            ? null
            : new SeriesQuery(
                ids, name, x, zoom.from(), zoom.to(), Math.max(points, MIN_DETAIL_POINTS)),
        grown);
  }

  /** The query for the visible range; null without runs. */
  @Nullable SeriesQuery query() {
    return detail.wanted == null ? whole.wanted : detail.wanted;
  }

  /** Blocking. */
  static void saveCsv(PageContext context, SeriesQuery query, Path file) throws IOException {
    context.client().series().saveCsv(query, file);
  }

  boolean hasNoValues() {
    return whole.answered && whole.byRun.values().stream().allMatch(it -> it.x().length == 0);
  }

  Optional<Exception> failure() {
    return Optional.ofNullable(whole.failure == null ? detail.failure : whole.failure);
  }

  /** One series for each entry. The members of a group stay apart if they can have no mean. */
  List<ChartSeries> series(List<LegendEntry> entries) {
    List<ChartSeries> all = new ArrayList<>();
    for (LegendEntry entry : entries) {
      List<LoadedCurve> members =
          entry.runIds().stream()
              .flatMap(id -> Stream.ofNullable(whole.byRun.get(id)))
              .filter(values -> values.x().length > 0)
              .map(values -> new LoadedCurve(values, detail.byRun.get(values.runId())))
              .toList();
      boolean dense = members.stream().anyMatch(LoadedCurve::isDense);
      boolean mean = members.size() > 1 && members.stream().allMatch(LoadedCurve::isAscending);
      for (CurveData curve : mean ? List.of(new LoadedCurve.Group(members)) : members) {
        all.add(new ChartSeries(entry.label(), entry.colour(), curve, dense, 0));
      }
    }
    return all;
  }

  /** One request at a time. The old curves stay until the answer to the latest query is there. */
  private final class Request {
    private @Nullable SeriesQuery wanted;
    private Map<String, SeriesValues> byRun = Map.of();
    private @Nullable Exception failure;
    private boolean running;
    private boolean answered;
    private boolean outdated;

    void send(@Nullable SeriesQuery query, boolean grown) {
      outdated |= grown || failure != null || !Objects.equals(query, wanted);
      wanted = query;
      if (query == null && (!byRun.isEmpty() || failure != null)) {
        receive(List.of(), null);
      } else if (query != null && outdated && !running) {
        running = true;
        outdated = false;
        context.start(
            BackgroundTask.unlisted(name, progress -> context.client().series().read(query))
                .onSuccess(page -> ended(query, () -> receive(page.runs(), null)))
                .onFailure(cause -> ended(query, () -> receive(byRun.values(), cause))));
      }
    }

    private void ended(SeriesQuery asked, Runnable accept) {
      running = false;
      if (asked.equals(wanted)) {
        accept.run();
      } else {
        send(wanted, false);
      }
    }

    private void receive(Collection<SeriesValues> runs, @Nullable Exception cause) {
      byRun = runs.stream().collect(Collectors.toMap(SeriesValues::runId, values -> values));
      failure = cause;
      answered = true;
      changed.run();
    }
  }
}
