package io.trainyard.cli.text;

import io.trainyard.contract.score.Score;
import io.trainyard.contract.score.ScoreMetric;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Formats scores and names their metrics. */
public final class ScoreText {
  private ScoreText() {}

  /** {@code 98.71 %}, {@code 0.0412}, or a dash without a score. */
  public static String value(@Nullable Score score) {
    if (score == null) {
      return "-";
    }
    return score.metric().isShare()
        ? QuantityFormat.percent(score.value())
        : QuantityFormat.loss(score.value());
  }

  /** {@code accuracy 98.71 %}. */
  public static String named(Score score) {
    return score.metric().word() + " " + value(score);
  }

  /** {@code 98.71 % accuracy}. */
  public static String withUnit(Score score) {
    return value(score) + " " + score.metric().word();
  }

  /** The title of a column with scores of these metrics. */
  public static String title(Stream<ScoreMetric> metrics) {
    return metrics
        .distinct()
        .map(ScoreMetric::word)
        .collect(Collectors.joining("/"))
        .toUpperCase(Locale.ROOT);
  }
}
