package io.trainyard.desktop.text;

import io.trainyard.contract.score.Score;
import io.trainyard.contract.score.ScoreMetric;
import org.jspecify.annotations.Nullable;

/** The words and the number format of a metric; its keys are in {@code score.properties}. */
public record ScoreTexts(Translations texts, ScoreMetric metric) {
  /** Returns the words for accuracy, for the headings of lists and for views without a run. */
  public static ScoreTexts usual(Translations texts) {
    return new ScoreTexts(texts, ScoreMetric.ACCURACY);
  }

  /** A word or sentence about the metric, such as {@code test} for "Test accuracy". */
  public String get(String key, Object... arguments) {
    return texts.get("score." + metric.word() + "." + key, arguments);
  }

  public String value(double value) {
    return Double.isFinite(value) ? texts.formats().score(metric.of(value)) : LocalFormats.NONE;
  }

  /** A trial has an mAP50 or an F1 score in its field for the accuracy. */
  public @Nullable Score ofTrial(@Nullable Score score) {
    return score != null && score.metric() == ScoreMetric.ACCURACY
        ? metric.of(score.value())
        : score;
  }

  /** A score of another metric is named, because its heading does not fit it. */
  public String value(@Nullable Score score) {
    if (score == null) {
      return LocalFormats.NONE;
    }
    ScoreTexts own = new ScoreTexts(texts, score.metric());
    return (equals(own) ? "" : own.get("word") + " ") + own.value(score.value());
  }
}
