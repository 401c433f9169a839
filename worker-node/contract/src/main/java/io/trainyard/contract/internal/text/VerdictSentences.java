package io.trainyard.contract.internal.text;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.forecast.ForecastSpan;
import io.trainyard.contract.forecast.Horizon;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.RareClass;
import io.trainyard.contract.score.RoundedEstimate;
import io.trainyard.contract.score.TagRates;
import java.util.Locale;
import java.util.stream.Stream;

/** Words an estimate in one language. */
public record VerdictSentences(Sentences sentences, Locale locale) {
  public static final VerdictSentences PLAIN = new VerdictSentences(Sentences.PLAIN, Locale.US);

  /** Below this precision, "1 in 3" is more exact than tenths are. */
  private static final double MOSTLY_FALSE = 0.35;

  /** "Expect about 91 % right (86 to 95)." */
  public String expectation(Estimate estimate) {
    TagRates tags = estimate.tags();
    if (tags != null) {
      return sentences.get(
              "verdict.tags", Math.round(100 * tags.recall()), Math.round(100 * tags.precision()))
          + " "
          + withFigures("verdict.expect.", estimate);
    }
    if (estimate.rare() != null) {
      return finds(estimate.rare());
    }
    ForecastSpan span = estimate.span();
    return span == null ? withFigures("verdict.expect.", estimate) : expectation(estimate, span);
  }

  /** "Finds about 7 of 10 cases of “stroke”; 1 in 6 alarms is true." */
  private String finds(RareClass rare) {
    String name = Words.printable(rare.name());
    long found = Math.round(10 * rare.recall());
    String cases =
        rare.threshold() == null
            ? sentences.get("verdict.rare", found, name)
            : sentences.get("verdict.rare.threshold", found, name, rare.threshold());
    if (rare.precision() < MOSTLY_FALSE) {
      return found == 0
          ? cases + "."
          : sentences.get("verdict.rare.oneIn", cases, Math.round(1 / rare.precision()));
    }
    return sentences.get("verdict.rare.inTen", cases, Math.round(10 * rare.precision()));
  }

  /** A model that 0.3.0 has stored keeps its verdict. */
  private String expectation(Estimate estimate, ForecastSpan span) {
    String next = next(new Horizon(span.steps(), span.unit()));
    ForecastSpan.Details details = span.details();
    if (details == null) {
      return fill("verdict.expect.forecast", estimate, next);
    }
    SeriesSentences series = new SeriesSentences(sentences, locale);
    String per = series.per(span.unit(), details.series(), details.share());
    return fill("verdict.expect.eachStep", estimate, sentences.get("forecast.over", per, next));
  }

  /** "Always guessing gives 20 %.", and the score on changed data if that is better. */
  public String baseline(Estimate estimate) {
    if (estimate.changed() != null) {
      return withFigures("verdict.baseline.", estimate)
          + " "
          + sentences.get(
              "verdict.changed", withFigures("verdict.bar.", estimate.byNewestLabels()));
    }
    if (estimate.rare() != null) {
      return fill(
          estimate.rare().threshold() == null
              ? "verdict.baseline.rare"
              : "verdict.baseline.rare.threshold",
          estimate,
          "");
    }
    ForecastSpan span = estimate.span();
    return span == null
        ? withFigures("verdict.baseline.", estimate)
        : fill("verdict.baseline.forecast", estimate, baselineName(estimate));
  }

  /** "Always guessing", or "Repeating the last week". */
  public String baselineName(Estimate estimate) {
    ForecastSpan span = estimate.span();
    return span == null ? sentences.get("verdict.guessing") : baselineName(span);
  }

  String baselineName(ForecastSpan span) {
    return sentences
        .find("forecast.repeating." + span.repeated())
        .orElseGet(() -> sentences.get("forecast.repeating.season"));
  }

  /** On what the estimate rests. */
  public String measured(Estimate estimate) {
    if (estimate.changed() != null) {
      return sentences.get("verdict.measured.changed", estimate.items());
    }
    ForecastSpan span = estimate.span();
    return span == null
        ? sentences.get("verdict.measured", estimate.items())
        : sentences.get("verdict.measured.forecast", span.backtests());
  }

  /** "the next 14 days". */
  public String next(Horizon horizon) {
    return sentences
        .find("forecast.next." + horizon.unit(), horizon.steps())
        .orElseGet(() -> sentences.get("forecast.next.step", horizon.steps()));
  }

  /** The text whose key is the prefix and the metric, with the rounded figures. */
  public String withFigures(String prefix, Estimate estimate) {
    return fill(prefix + estimate.score().metric().word(), estimate, "");
  }

  private String fill(String key, Estimate estimate, String words) {
    RoundedEstimate rounded = estimate.rounded();
    Stream<String> figures =
        Stream.of(rounded.value(), rounded.low(), rounded.high(), rounded.baseline())
            .map(figure -> RoundedEstimate.text(figure, locale));
    return sentences.get(key, Stream.concat(figures, Stream.of(words)).toArray());
  }
}
