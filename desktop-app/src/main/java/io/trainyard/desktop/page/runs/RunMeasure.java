package io.trainyard.desktop.page.runs;

import io.trainyard.client.compare.SharedItems;
import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.desktop.text.EstimateTexts;
import io.trainyard.desktop.text.LocalFormats;
import io.trainyard.desktop.text.ScoreTexts;
import io.trainyard.desktop.text.Translations;
import java.util.Comparator;
import java.util.List;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * A result by which successful runs can be charted. Immutable.
 *
 * @param value the value of a result
 * @param format for the axis
 * @param text for the reading of one result
 */
record RunMeasure(
    String label,
    ToDoubleFunction<RunResult> value,
    DoubleFunction<String> format,
    Function<RunResult, String> text,
    Comparator<Double> bestFirst) {
  private static RunMeasure ofNumber(
      String label,
      ToDoubleFunction<RunResult> value,
      DoubleFunction<String> format,
      Comparator<Double> bestFirst) {
    return new RunMeasure(
        label, value, format, result -> format.apply(value.applyAsDouble(result)), bestFirst);
  }

  private static RunMeasure ofTest(ScoreTexts scores, ToDoubleFunction<RunResult> value) {
    return RunMeasure.ofNumber(
        scores.get("test"), value, scores::value, scores.metric().bestFirst());
  }

  private static RunMeasure ofScore(Translations texts, ScoreMetric metric) {
    ScoreTexts scores = new ScoreTexts(texts, metric);
    return new RunMeasure(
        scores.get("expected"),
        result -> result.testScore().metric() == metric ? expected(result) : Double.NaN,
        scores::value,
        result ->
            new EstimateTexts(texts).figure(result.withEstimate().estimate(), result.testScore()),
        metric.bestFirst());
  }

  private static double tested(RunResult result, ScoreMetric metric) {
    return result.testScore().metric() == metric ? result.testScore().value() : Double.NaN;
  }

  private static double expected(RunResult result) {
    Estimate estimate = result.withEstimate().estimate();
    return estimate == null ? result.testScore().value() : estimate.value();
  }

  /** The measures of these runs, the most important first. Every result has a loss. */
  static List<RunMeasure> all(Translations texts, List<RunView> runs) {
    List<RunResult> results =
        runs.stream().flatMap(run -> Stream.ofNullable(run.result())).toList();
    boolean shared = SharedItems.of(runs).mixed().isEmpty();
    Stream<ScoreMetric> metrics =
        results.isEmpty()
            ? Stream.of(ScoreTexts.usual(texts).metric())
            : results.stream().map(result -> result.testScore().metric()).distinct().sorted();
    Stream<RunMeasure> scores =
        metrics
            .filter(metric -> metric != ScoreMetric.LOSS)
            .map(metric ->
                shared
                    ? ofScore(texts, metric)
                    : ofTest(new ScoreTexts(texts, metric), result -> tested(result, metric)));
    return Stream.concat(scores, common(texts)).toList();
  }

  private static Stream<RunMeasure> common(Translations texts) {
    LocalFormats formats = texts.formats();
    return Stream.of(
        ofTest(new ScoreTexts(texts, ScoreMetric.LOSS), RunResult::testLoss),
        RunMeasure.ofNumber(
            texts.get("compare.figure.speed"),
            RunResult::imagesPerSecond,
            speed -> formats.integer(Math.round(speed)),
            Comparator.reverseOrder()),
        RunMeasure.ofNumber(
            texts.get("runs.parameters"),
            RunResult::parameters,
            count -> formats.integer(Math.round(count)),
            Comparator.reverseOrder()));
  }

  /** The value of a run; NaN if it has not succeeded. */
  double of(RunView run) {
    RunResult result = run.result();
    return result == null ? Double.NaN : value.applyAsDouble(result);
  }
}
