package io.trainyard.node.history;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.contract.telemetry.MetricRange;
import io.trainyard.contract.telemetry.SeriesPage;
import io.trainyard.contract.telemetry.SeriesQuery;
import io.trainyard.contract.telemetry.SeriesValues;
import io.trainyard.node.lookup.RunErrors;
import io.trainyard.node.run.Run;
import io.trainyard.node.run.RunRegistry;
import io.trainyard.node.service.Series;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers from the index of curves, whose ranges it keeps in memory for all runs. Thread-safe. */
public final class SeriesService implements Series {
  public static final Duration REFRESH_INTERVAL = Duration.ofSeconds(1);

  private static final Logger LOG = LoggerFactory.getLogger(SeriesService.class);
  private static final Duration LONGEST_WAIT = Duration.ofSeconds(10);
  private static final Duration PAUSE_AFTER_FAILURE = Duration.ofMinutes(1);

  private final IndexedRun.Sources sources;
  private final Supplier<RunRegistry> registry;
  private final Consumer<Run> awaitLastRecords;
  private final Executor requestThreads;
  private final Map<String, IndexedRun> indexed = new ConcurrentHashMap<>();
  private final Map<String, Instant> pausedUntil = new ConcurrentHashMap<>();

  /**
   * @param requestThreads catch up for {@link #awaitRanges}, and go on when that has stopped
   *     waiting
   */
  public SeriesService(
      IndexedRun.Sources sources,
      Supplier<RunRegistry> registry,
      Consumer<Run> awaitLastRecords,
      Executor requestThreads) {
    this.sources = sources;
    this.registry = registry;
    this.awaitLastRecords = awaitLastRecords;
    this.requestThreads = requestThreads;
  }

  /** Never blocks. */
  public void onMetricsStored(Collection<Metric> metrics) {
    metrics.stream()
        .map(Metric::runId)
        .distinct()
        .map(indexed::get)
        .filter(Objects::nonNull)
        .forEach(IndexedRun::onMetricsStored);
  }

  /** Call it regularly. It loads runs for a limited time, so that active ones are not delayed. */
  public void refresh() {
    RunRegistry runs = registry.get();
    indexed.keySet().removeIf(sources.removed());
    pausedUntil.keySet().removeIf(sources.removed());
    Instant deadline = sources.clock().instant().plus(REFRESH_INTERVAL);
    runs.newestFirst()
        .filter(
            run -> indexed.containsKey(run.id()) || sources.clock().instant().isBefore(deadline))
        .forEach(this::refresh);
  }

  private void refresh(Run run) {
    Instant now = sources.clock().instant();
    if (now.isBefore(pausedUntil.getOrDefault(run.id(), now))) {
      return;
    }
    IndexedRun index = of(run);
    try {
      if (index.isBehind() || index.isWriteDue(run.hasEnded())) {
        index.refresh(run.hasEnded());
      }
      pausedUntil.remove(run.id());
    } catch (RuntimeException e) {
      // One run must not hold up the others.
      boolean first = pausedUntil.put(run.id(), now.plus(PAUSE_AFTER_FAILURE)) == null;
      (first ? LOG.atWarn() : LOG.atDebug())
          .addKeyValue("runId", run.id())
          .setCause(e)
          .log("The index of curves is not updated; it is tried again each minute");
    }
  }

  private IndexedRun of(Run run) {
    return indexed.computeIfAbsent(run.id(), id -> new IndexedRun(sources, id, this::unwritten));
  }

  private long unwritten() {
    return indexed.values().stream().mapToLong(IndexedRun::unwritten).sum();
  }

  @Override
  public Map<String, MetricRange> ranges(String runId) {
    IndexedRun index = indexed.get(runId);
    return index == null ? Map.of() : index.ranges();
  }

  @Override
  public void awaitRanges(Collection<String> runIds) {
    List<Run> runs = runIds.stream().map(registry.get()::find).flatMap(Optional::stream).toList();
    runs.forEach(awaitLastRecords);
    List<Run> behind = runs.stream().filter(run -> of(run).isBehind()).toList();
    if (!behind.isEmpty()) {
      await(() ->
          behind.stream()
              .filter(run -> of(run).isBehind())
              .forEach(run -> of(run).refresh(run.hasEnded())));
    }
  }

  private void await(Runnable work) {
    try {
      CompletableFuture.runAsync(work, requestThreads)
          .orTimeout(LONGEST_WAIT.toMillis(), TimeUnit.MILLISECONDS)
          .join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof TimeoutException) {
        throw new TrainyardException(
            ErrorCode.BUSY, "The metrics of the runs are still being read; try again.", e);
      }
      throw e.getCause() instanceof TrainyardException known ? known : e;
    }
  }

  @Override
  public SeriesPage read(SeriesQuery query) {
    List<SeriesValues> found = new ArrayList<>();
    for (Run run : runs(query)) {
      of(run)
          .repairing(() -> reader(run, query).flatMap(reader -> reader.read(run.id())))
          .ifPresent(found::add);
    }
    return new SeriesPage(found);
  }

  @Override
  public void forEachValue(SeriesQuery query, Consumer<Value> action) {
    for (Run run : runs(query)) {
      // A repair in the middle would repeat values, so all rows are checked first.
      Optional<SeriesReader> checked =
          of(run).repairing(() -> reader(run, query).filter(SeriesReader::hasValues));
      checked.stream()
          .flatMap(SeriesReader::logged)
          .flatMap(List::stream)
          .filter(point -> query.overlaps(point.x(), point.x()))
          .forEach(point ->
              action.accept(
                  new Value(
                      run.id(), point.step(), point.at() / 1000.0, point.x(), point.value())));
    }
  }

  private List<Run> runs(SeriesQuery query) {
    RunRegistry all = registry.get();
    List<Run> runs =
        query.runIds().stream()
            .map(id -> all.find(id).orElseThrow(() -> RunErrors.notFound(id)))
            .toList();
    runs.forEach(awaitLastRecords);
    return runs;
  }

  private Optional<SeriesReader> reader(Run run, SeriesQuery query) {
    return of(run).withIndex(index -> SeriesReader.of(index, query));
  }
}
