package io.trainyard.node.history;

import io.trainyard.contract.internal.series.TrainingSeries;
import io.trainyard.contract.telemetry.MetricRange;
import io.trainyard.contract.telemetry.RunSeries;
import io.trainyard.contract.telemetry.SeriesPage;
import io.trainyard.contract.telemetry.SeriesQuery;
import io.trainyard.contract.telemetry.SeriesValues;
import io.trainyard.node.service.Series;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Answers from the samples of the runs, with the step as the x axis. */
public record SeriesService(SampledMetrics samples) implements Series {
  private List<RunSeries.Curve> curves(String runId) {
    List<RunSeries.Curve> logged = samples.series(runId).curves(1_000);
    TrainingSeries training = new TrainingSeries();
    samples.read(runId, 1_000).forEach(training::add);
    return logged.isEmpty() ? training.series(1_000).curves() : logged;
  }

  @Override
  public SeriesPage read(SeriesQuery query) {
    List<SeriesValues> runs = new ArrayList<>();
    for (String runId : query.runIds()) {
      for (RunSeries.Curve curve : curves(runId)) {
        if (curve.name().equals(query.name())) {
          double[] x = array(curve.steps());
          runs.add(new SeriesValues(runId, x, array(curve.values()), array(curve.means()), x[0], x[x.length - 1], curve.count(), curve.count() == x.length));
        }
      }
    }
    return new SeriesPage(runs);
  }

  private static double[] array(List<? extends Number> numbers) {
    return numbers.stream().mapToDouble(Number::doubleValue).toArray();
  }

  @Override
  public void forEachValue(SeriesQuery query, Consumer<Value> action) {
    for (SeriesValues run : read(query).runs()) {
      for (int i = 0; i < run.x().length; i++) {
        action.accept(new Value(run.runId(), (long) run.x()[i], 0, run.x()[i], run.values()[i]));
      }
    }
  }

  @Override
  public Map<String, MetricRange> ranges(String runId) {
    Map<String, MetricRange> ranges = new LinkedHashMap<>();
    for (RunSeries.Curve curve : curves(runId)) {
      var all = curve.values().stream().mapToDouble(v -> v).filter(Double::isFinite).summaryStatistics();
      ranges.put(curve.name(), new MetricRange(curve.count(), curve.last(), all.getMin(), all.getMax()));
    }
    return ranges;
  }

  @Override
  public void awaitRanges(Collection<String> runIds) {}
}
