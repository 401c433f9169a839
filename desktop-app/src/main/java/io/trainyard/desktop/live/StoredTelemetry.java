package io.trainyard.desktop.live;

import io.trainyard.client.RunsClient;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.internal.series.SeriesSample;
import io.trainyard.contract.telemetry.LiveDataStart;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.contract.telemetry.MetricHistory;
import io.trainyard.contract.telemetry.RunSeries;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The history of a run, with as many metrics as a chart needs.
 *
 * @param end where live data continues; null if the master does not know it
 * @param series null unless the run is that of a script
 */
record StoredTelemetry(
    List<Metric> metrics,
    List<LogLine> lines,
    @Nullable LiveDataStart end,
    @Nullable RunSeries series) {
  /** A master returns at most this many log lines. */
  private static final int MAX_LINES = 10_000;

  /** A master selects at most this many points; all of a long run would not fit into memory. */
  private static final int MAX_POINTS = 10_000;

  static StoredTelemetry load(TrainyardClient client, String runId, boolean script) {
    RunsClient runs = client.runs();
    // The log lines come second, because the end of the history refers to both.
    MetricHistory metrics = runs.metrics(runId, MAX_POINTS);
    List<LogLine> lines = runs.logs(runId, MAX_LINES).lines();
    // So do the series, which must reach at least to where live data continues.
    RunSeries series = script ? client.runs().series(runId, SeriesSample.MAX_POINTS) : null;
    return new StoredTelemetry(metrics.metrics(), lines, metrics.end(), series);
  }
}
