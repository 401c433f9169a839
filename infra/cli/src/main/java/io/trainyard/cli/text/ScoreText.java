package io.trainyard.cli.text;

import io.trainyard.client.compare.SharedItems;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.internal.text.Sentences;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.RoundedEstimate;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.score.ScoreMetric;
import java.util.Locale;
import java.util.Optional;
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
    return switch (score.metric()) {
      case ACCURACY, F1 -> QuantityFormat.percent(score.value());
      case LOSS -> QuantityFormat.loss(score.value());
      case ERROR -> Words.amount(score.value());
    };
  }

  public static String name(ScoreMetric metric) {
    return metric == ScoreMetric.F1 ? metric.name() : metric.word();
  }

  /** {@code accuracy 98.71 %}. */
  public static String named(Score score) {
    return name(score.metric()) + " " + value(score);
  }

  /** {@code 98.71 % accuracy}. */
  public static String withUnit(Score score) {
    return value(score) + " " + name(score.metric());
  }

  /** {@code 91 %} or {@code 12,400}: no more digits than the estimate supports. */
  public static String rounded(Estimate estimate) {
    return words("verdict.figure.", estimate.rounded());
  }

  /** {@code 91 % (86 to 95)}. */
  public static String withInterval(Estimate estimate) {
    return words("verdict.brief.", estimate.rounded());
  }

  private static String words(String key, RoundedEstimate rounded) {
    return Sentences.PLAIN.get(
        key + rounded.metric().word(),
        Stream.of(rounded.value(), rounded.low(), rounded.high())
            .map(figure -> RoundedEstimate.text(figure, Locale.US))
            .toArray());
  }

  /** The title of a column with scores of these metrics. */
  public static String title(Stream<ScoreMetric> metrics) {
    return metrics
        .distinct()
        .map(ScoreMetric::word)
        .collect(Collectors.joining("/"))
        .toUpperCase(Locale.ROOT);
  }

  /** For a list whose figures invite a comparison that they do not allow. */
  public static Optional<String> caveat(SharedItems shared) {
    return shared.mixed().isEmpty()
        ? Optional.empty()
        : Optional.of(
            "Some scores of one dataset rest on different items. To rank runs, use `trainyard compare`.");
  }
}
