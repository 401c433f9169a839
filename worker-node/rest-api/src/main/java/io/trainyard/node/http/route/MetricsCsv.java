package io.trainyard.node.http.route;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.trainyard.contract.script.ScriptPoint;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.node.service.MetricSource;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes the metrics of a run as CSV while they are read: one line for each iteration or epoch, or
 * for each value of a script.
 */
final class MetricsCsv {
  private static final CsvColumns<Metric> COLUMNS =
      new CsvColumns<Metric>()
          .add("type", metric -> metric instanceof Metric.Epoch ? "epoch" : "iteration")
          .add("attempt", Metric::attempt)
          .add("workerId", Metric::workerId)
          .add("epoch", Metric::epoch)
          .add("iteration", Metric::iteration)
          .add("at", Metric::at)
          .add("loss", MetricsCsv::iteration, Metric.Iteration::loss)
          .add("accuracy", MetricsCsv::iteration, Metric.Iteration::accuracy)
          .add("trainLoss", MetricsCsv::epoch, Metric.Epoch::trainLoss)
          .add("validationLoss", MetricsCsv::epoch, Metric.Epoch::validationLoss)
          .add("validationAccuracy", MetricsCsv::epoch, Metric.Epoch::validationAccuracy)
          .add("validationError", MetricsCsv::epoch, Metric.Epoch::validationError)
          .add("seconds", MetricsCsv::epoch, Metric.Epoch::seconds)
          .add("imagesPerSecond", MetricsCsv::speed)
          .add("learningRate", MetricsCsv::iteration, Metric.Iteration::learningRate)
          .add("name", metric -> null)
          .add("value", metric -> null);

  private MetricsCsv() {}

  /** Closes the stream, unless a failure leaves the answer incomplete. */
  static void write(MetricSource metrics, OutputStream out) throws IOException {
    Writer csv = new OutputStreamWriter(out, UTF_8);
    csv.write(COLUMNS.header());
    metrics.forEach(metric -> write(metric, csv));
    csv.close();
  }

  private static void write(Metric metric, Writer csv) {
    try {
      if (metric instanceof Metric.Iteration batch && batch.script() != null) {
        write(batch, batch.script().points(), csv);
      } else {
        csv.write(COLUMNS.line(metric));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void write(Metric batch, List<ScriptPoint> points, Writer csv) throws IOException {
    for (ScriptPoint point : points) {
      for (Map.Entry<String, Double> value : point.values().entrySet()) {
        csv.write(
            COLUMNS.lineWithOnly(
                Map.of(
                    "type",
                    "value",
                    "attempt",
                    batch.attempt(),
                    "workerId",
                    batch.workerId(),
                    "iteration",
                    point.step(),
                    "at",
                    Instant.ofEpochMilli(point.at()),
                    "name",
                    value.getKey(),
                    "value",
                    value.getValue())));
      }
    }
  }

  private static Metric.@Nullable Iteration iteration(Metric metric) {
    return metric instanceof Metric.Iteration iteration ? iteration : null;
  }

  private static Metric.@Nullable Epoch epoch(Metric metric) {
    return metric instanceof Metric.Epoch epoch ? epoch : null;
  }

  private static double speed(Metric metric) {
    return metric instanceof Metric.Epoch epoch
        ? epoch.imagesPerSecond()
        : ((Metric.Iteration) metric).imagesPerSecond();
  }
}
