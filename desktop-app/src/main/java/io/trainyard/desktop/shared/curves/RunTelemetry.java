package io.trainyard.desktop.shared.curves;

import io.trainyard.contract.run.AttemptView;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.script.ScriptData;
import io.trainyard.contract.telemetry.Counting;
import io.trainyard.contract.telemetry.LogLine;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.contract.telemetry.RunSeries;
import io.trainyard.desktop.chart.PointSeries;
import io.trainyard.desktop.chart.PointSeries.Point;
import io.trainyard.desktop.live.FeedListener;
import io.trainyard.desktop.live.LogBuffer;
import io.trainyard.desktop.live.SegmentMeans;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Metrics and log lines of one run. Drops metrics of superseded attempts. Thread-safe. */
public final class RunTelemetry implements FeedListener {
  private static final double PERCENT = 100;
  private static final double MEGABYTE = 1e6;

  private final PointSeries trainingLoss = new PointSeries();
  private final PointSeries validationLoss = new PointSeries();
  private final PointSeries validationScore = new PointSeries();
  private final PointSeries trainingScore = new PointSeries();
  private final PointSeries learningRate = new PointSeries();
  private final PointSeries throughput = new PointSeries();
  private final PointSeries processor = new PointSeries();
  private final PointSeries memory = new PointSeries();
  private final LiveNetwork network = new LiveNetwork();
  private final ScriptCurves script = new ScriptCurves();
  private final LogBuffer logs = new LogBuffer();
  private volatile Metric.@Nullable Iteration newest;
  private Duration expected = Duration.ZERO;
  private volatile boolean ofScript;

  @Override
  public void series(RunSeries series, List<Metric> history) {
    followScript();
    script.set(series, history);
  }

  /** The metrics that are recognised fill the curves that other runs have, too. */
  private void followScript() {
    if (!ofScript) {
      ofScript = true;
      script.show(trainingLoss, script::loss, /* share= */ false);
      script.show(validationLoss, script::validationLoss, /* share= */ false);
      script.show(validationScore, script::validationAccuracy, /* share= */ true);
    }
  }

  @Override
  public void metrics(List<Metric> points) {
    double[] usualLosses = SegmentMeans.of(points, Metric.Iteration::loss);
    int next = 0;
    for (Metric point : points) {
      if (point instanceof Metric.Iteration iteration) {
        addCurves(iteration, usualLosses[next++]);
        Metric.WorkerLoad load = iteration.load();
        if (load != null) {
          add(processor, iteration, processorPercent(load));
          add(memory, iteration, memoryMegabytes(load));
        }
        network.add(iteration);
        newest = iteration;
      } else if (point instanceof Metric.Epoch epoch) {
        add(validationLoss, epoch, epoch.validationLoss());
        add(validationScore, epoch, epoch.validationScore());
      }
    }
  }

  private void addCurves(Metric.Iteration iteration, double usualLoss) {
    ScriptData batch = iteration.script();
    if (batch != null) {
      followScript();
      script.add(iteration, batch);
    } else if (!ofScript) {
      trainingLoss.add(point(iteration, iteration.loss()), usualLoss);
      add(trainingScore, iteration, iteration.trainingScore());
      add(learningRate, iteration, iteration.learningRate());
      add(throughput, iteration, iteration.imagesPerSecond());
    }
  }

  public static double processorPercent(Metric.WorkerLoad load) {
    return PERCENT * load.processors();
  }

  public static double memoryMegabytes(Metric.WorkerLoad load) {
    return load.memoryBytes() / MEGABYTE;
  }

  private static void add(PointSeries series, Metric metric, @Nullable Double value) {
    if (value != null) {
      series.add(point(metric, value));
    }
  }

  private static void add(PointSeries series, Metric metric, @Nullable Score score) {
    add(series, metric, score == null ? null : score.value());
  }

  private static Point point(Metric metric, double value) {
    return new Point(metric.attempt(), metric.iteration(), metric.at().toEpochMilli(), value);
  }

  @Override
  public void logs(List<LogLine> lines) {
    logs.add(lines);
  }

  @Override
  public void reset() {
    all().forEach(PointSeries::clear);
    script.clear();
    network.clear();
    logs.clear();
    newest = null;
  }

  /** Drops metrics that no longer count after a change of attempts. */
  public void updateAttempts(List<AttemptView> attempts) {
    Counting counting = Counting.of(attempts);
    all().forEach(series -> series.recount(counting));
    network.recount(counting);
  }

  private List<PointSeries> all() {
    return List.of(
        trainingLoss,
        validationLoss,
        trainingScore,
        validationScore,
        learningRate,
        throughput,
        processor,
        memory);
  }

  public PointSeries trainingLoss() {
    return trainingLoss;
  }

  public PointSeries validationLoss() {
    return validationLoss;
  }

  public PointSeries validationScore() {
    return validationScore;
  }

  /** The score on the training batches. */
  public PointSeries trainingScore() {
    return trainingScore;
  }

  /** Empty for a run of Trainyard 0.5.0 or older. */
  public PointSeries learningRate() {
    return learningRate;
  }

  /** How much of the computer's processors the worker uses, in percent. */
  public PointSeries processor() {
    return processor;
  }

  /** The memory that the worker uses, in megabytes. */
  public PointSeries memory() {
    return memory;
  }

  /** Items trained per second. */
  public PointSeries throughput() {
    return throughput;
  }

  /** Empty unless the run is that of a script. */
  public ScriptCurves script() {
    return script;
  }

  public LiveNetwork network() {
    return network;
  }

  public LogBuffer logBuffer() {
    return logs;
  }

  /** The latest iteration; null before the first. */
  public Metric.@Nullable Iteration newest() {
    return newest;
  }

  /** How long the master expects the whole run to take; zero while that is unknown. */
  public Duration expected() {
    return expected;
  }

  public void expect(Duration time) {
    expected = time;
  }
}
