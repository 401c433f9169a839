package io.trainyard.desktop.page.runs;

import io.trainyard.contract.run.RunResult;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.desktop.text.LocalFormats;
import io.trainyard.desktop.text.ScoreTexts;
import io.trainyard.desktop.text.Translations;
import java.util.Comparator;
import java.util.List;
import java.util.function.DoubleFunction;
import java.util.function.ToDoubleFunction;

/**
 * A result by which successful runs can be charted. Immutable.
 *
 * @param value the value of a result
 */
record RunMeasure(
    String label,
    ToDoubleFunction<RunResult> value,
    DoubleFunction<String> format,
    Comparator<Double> bestFirst) {
  private static RunMeasure ofTest(ScoreTexts scores, ToDoubleFunction<RunResult> value) {
    return new RunMeasure(scores.get("test"), value, scores::value, scores.metric().bestFirst());
  }

  /** All measures, the most important first. */
  static List<RunMeasure> all(Translations texts) {
    LocalFormats formats = texts.formats();
    ScoreTexts usual = ScoreTexts.usual(texts);
    return List.of(
        ofTest(
            usual,
            result ->
                result.testScore().metric() == usual.metric()
                    ? result.testScore().value()
                    : Double.NaN),
        ofTest(new ScoreTexts(texts, ScoreMetric.LOSS), RunResult::testLoss),
        new RunMeasure(
            texts.get("compare.figure.speed"),
            RunResult::imagesPerSecond,
            speed -> formats.integer(Math.round(speed)),
            Comparator.reverseOrder()),
        new RunMeasure(
            texts.get("run.fact.parameters"),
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
