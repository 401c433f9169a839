package io.trainyard.node.history;

import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.series.SeriesSample;
import io.trainyard.contract.telemetry.Counting;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.node.service.Runs;
import io.trainyard.store.table.MetricStore;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the curves of a run in about the same time for any length of the run. It stores a sample of
 * the metrics for each long run, so that only those after the sample must be read. Blocking; safe
 * for use by any thread.
 *
 * @param counting which metrics of a run count
 */
public record SampledMetrics(
    MetricStore store, Function<String, Counting> counting, Predicate<String> removed) {
  /** These are more points than a chart is wide, so it looks as if it had all of them. */
  private static final int MAX_POINTS = Runs.MAX_SAMPLED_POINTS;

  private static final Logger LOG = LoggerFactory.getLogger(SampledMetrics.class);

  /** The stored sample of a run lacks up to about this number of metrics. */
  private static final int UPDATE_INTERVAL = 5_000;

  /**
   * Returns all epochs of a run and at most {@code max} points of its curves, in order.
   *
   * @param max within the limits of {@link Runs}
   */
  public List<Metric> read(String runId, int max) {
    return current(runId).metrics(max);
  }

  /** Returns all points of a run that have statistics of its layers or findings, in order. */
  public List<Metric.Iteration> reports(String runId) {
    return current(runId).reports();
  }

  /** Returns the curves of a script. */
  public SeriesSample series(String runId) {
    return current(runId).series();
  }

  /** Passes on the batches of a script without the values that a later attempt hides. */
  public Consumer<Metric> withoutHiddenValues(String runId, Consumer<Metric> action) {
    SeriesSample series = series(runId);
    return metric ->
        action.accept(
            metric instanceof Metric.Iteration batch
                ? MetricSample.shownIn(series, batch)
                : metric);
  }

  private MetricSample current(String runId) {
    Counting current = counting.apply(runId);
    MetricSample sample = readStored(runId);
    sample.removeUncounted(current);
    // Several writes store the metrics of a batch, so that later ones may appear first. The stored
    // sample must not end among them, because it would lack the earlier ones for ever.
    Queue<Metric> latest = new ArrayDeque<>();
    long[] added = {0};
    store.forEachMetric(
        runId,
        sample.end(),
        current,
        metric -> {
          latest.add(metric);
          // The batches of a script are large, and their numbers show that none is missing.
          if (latest.size() > HistorySink.MAX_BATCH || sample.isNextBatch(latest.element())) {
            added[0] += weight(latest.element());
            sample.add(latest.remove());
          }
        });
    if (added[0] >= UPDATE_INTERVAL / 2) {
      store(runId, sample);
    }
    latest.forEach(sample::add);
    return sample;
  }

  /** How many ordinary metrics take as long to read. */
  private static int weight(Metric metric) {
    return metric instanceof Metric.Iteration point && point.script() != null
        ? 1 + point.script().points().size() / 10
        : 1;
  }

  private MetricSample readStored(String runId) {
    return store
        .sample(runId)
        .map(bytes -> {
          try {
            return MetricSample.read(bytes, MAX_POINTS);
          } catch (IOException e) {
            LOG.atInfo()
                .addKeyValue("runId", runId)
                .setCause(e)
                .log("A sample of metrics is unreadable and will be replaced");
            return new MetricSample(MAX_POINTS);
          }
        })
        .orElseGet(() -> new MetricSample(MAX_POINTS));
  }

  private void store(String runId, MetricSample sample) {
    store.storeSample(runId, sample.toBytes());
    if (removed.test(runId)) {
      // The run was removed after the sample was read.
      store.deleteSample(runId);
    }
  }

  /** Updates the samples of runs that have become longer. Call it after storing their metrics. */
  public void update(Collection<Metric> stored) {
    stored.stream()
        .filter(metric -> metric.sequence() % UPDATE_INTERVAL == 0)
        .map(Metric::runId)
        .distinct()
        .forEach(this::update);
  }

  public void update(String runId) {
    try {
      var _ = current(runId);
    } catch (TrainyardException e) {
      LOG.atDebug()
          .addKeyValue("runId", runId)
          .setCause(e)
          .log("The sample of a run's metrics is not updated; the next reader does it");
    }
  }
}
