package io.trainyard.cli.text;

import io.trainyard.client.compare.SharedItems;
import io.trainyard.contract.internal.text.NumberFormats;
import io.trainyard.contract.internal.text.Sentences;
import io.trainyard.contract.score.Score;
import io.trainyard.contract.score.ScoreMetric;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

public final class ScoreText {
  private ScoreText() {}

  /** {@code 98.71 %}, {@code 0.0412}, or a dash without a score. */
  public static String value(@Nullable Score score) {
    return score == null ? "-" : NumberFormats.ENGLISH.score(score);
  }

  public static String name(ScoreMetric metric) {
    return Sentences.PLAIN.get("metric." + metric);
  }

  /** {@code accuracy 98.71 %}. */
  public static String named(Score score) {
    return name(score.metric()) + " " + value(score);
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
