package io.trainyard.node.script;

import io.trainyard.contract.internal.series.SeriesSample;
import io.trainyard.contract.model.LayerView;
import io.trainyard.contract.network.LayerStatistics;
import io.trainyard.contract.network.NetworkSample;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.script.ScriptBatch;
import io.trainyard.contract.script.ScriptData;
import io.trainyard.contract.script.ScriptPoint;
import io.trainyard.contract.script.ScriptProbe;
import io.trainyard.contract.script.ScriptSummary;
import io.trainyard.contract.telemetry.Metric;
import io.trainyard.node.run.Run;
import io.trainyard.node.script.diagnosis.ScriptDiagnosis;
import io.trainyard.node.script.diagnosis.ScriptEvidence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What the master knows of one script from its batches, in bounded memory. Not thread-safe. */
final class ScriptProgress {
  private static final Logger LOG = LoggerFactory.getLogger(ScriptProgress.class);

  /**
   * {@code watch} sends fewer in a billion steps. Beyond this, the middle is left out, because the
   * largest steps come early, and the other rules read the latest.
   */
  private static final int MAX_MEASUREMENTS = 256;

  private final SeriesSample series;
  private final List<ScriptEvidence.Measurement> measurements = new ArrayList<>();
  private List<Finding> findings = List.of();
  private List<LayerView> layers = List.of();
  private Map<String, String> config = Map.of();
  private LossNames losses;
  private double loss;

  /**
   * @param reports the stored metrics with statistics or findings, oldest first
   */
  ScriptProgress(SeriesSample series, List<Metric.Iteration> reports) {
    this.series = series;
    this.losses = LossNames.of(series.names(), config);
    for (Metric.Iteration report : reports) {
      ScriptData data = report.script();
      measure(report.network(), data == null ? null : data.probe());
      findings = Objects.requireNonNullElse(report.findings(), findings);
      loss = report.loss();
    }
  }

  /** The settings of a run can name its losses at any time. */
  void configure(Run run) {
    Map<String, String> now = Objects.requireNonNull(run.script()).config();
    losses = now.equals(config) ? losses : LossNames.of(series.names(), now);
    config = now;
  }

  SeriesSample series() {
    return series;
  }

  List<Finding> findings() {
    return findings;
  }

  /**
   * Adds a batch, and returns its metric.
   *
   * @param points those of the batch, unpacked
   * @param diagnose whether the rules are due even without new statistics
   */
  Metric.Iteration add(
      Run run, ScriptBatch batch, List<ScriptPoint> points, boolean diagnose, Instant now) {
    int names = series.names().size();
    series.add(run.attemptNumber(), batch.sequence(), points);
    losses = names == series.names().size() ? losses : LossNames.of(series.names(), config);
    loss =
        points.stream()
            .map(point -> point.values().get(losses.training()))
            .filter(Objects::nonNull)
            .mapToDouble(Double::doubleValue)
            .filter(Double::isFinite)
            .average()
            .orElse(loss);
    measure(batch.network(), batch.probe());
    boolean changed = (diagnose || batch.network() != null) && diagnose(false);
    ScriptProbe probe = batch.probe();
    return new Metric.Iteration(
        run.id(),
        run.attemptNumber(),
        batch.sequence(),
        run.lastAttempt().orElseThrow().worker(),
        /* epoch= */ 1,
        /* epochs= */ 1,
        series.step(),
        /* totalIterations= */ series.step(),
        loss,
        /* imagesPerSecond= */ 0,
        now,
        /* workers= */ null,
        /* accuracy= */ null,
        batch.load(),
        /* contributions= */ null,
        probe == null ? null : probe.learningRate(),
        batch.network(),
        changed || batch.network() != null ? findings : null,
        new ScriptData(batch.points(), probe, losses.training(), losses.validation()));
  }

  private void measure(@Nullable NetworkSample sample, @Nullable ScriptProbe probe) {
    layers = probe == null ? layers : Objects.requireNonNullElse(probe.layers(), layers);
    if (sample == null || probe == null || probe.step() == null) {
      return;
    }
    // After a last validation, watch repeats its last measurement with that.
    measurements.removeIf(it -> it.sample().iteration() == sample.iteration());
    measurements.add(
        new ScriptEvidence.Measurement(
            withoutHistograms(sample), probe.learningRate(), probe.step()));
    if (measurements.size() > MAX_MEASUREMENTS) {
      measurements.remove(MAX_MEASUREMENTS / 2);
    }
  }

  /** They take most of the memory, and no rule reads them. */
  private static NetworkSample withoutHistograms(NetworkSample sample) {
    return new NetworkSample(
        sample.iteration(),
        sample.layers().stream()
            .map(it ->
                new LayerStatistics(
                    it.layer(),
                    it.gradient(),
                    it.updateRatio(),
                    it.activationMean(),
                    it.activationDeviation(),
                    it.deadShare(),
                    null))
            .toList());
  }

  /** Returns whether the kinds of finding have changed. */
  boolean diagnose(boolean ended) {
    List<String> before = findings.stream().map(Finding::code).toList();
    try {
      findings =
          ScriptDiagnosis.of(
              new ScriptEvidence(
                  losses.series(series.sequence(), series.means()),
                  layers,
                  List.copyOf(measurements),
                  ended));
    } catch (RuntimeException e) {
      // A faulty rule must not hold up the run's batches and its end.
      LOG.warn("A script keeps its earlier findings, because a rule has failed", e);
    }
    return !before.equals(findings.stream().map(Finding::code).toList());
  }

  ScriptSummary summary() {
    Map<String, Double> latest = new LinkedHashMap<>();
    Stream.concat(
            Stream.of(losses.training(), losses.validation()).filter(Objects::nonNull),
            series.names().stream().sorted(Comparator.comparing(LossNames::isAutomatic)))
        .forEach(name -> latest.putIfAbsent(name, series.last(name)));
    return new ScriptSummary(series.step(), latest, losses.training(), findings);
  }
}
