package io.trainyard.contract.internal.text;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.forecast.ForecastSpan;
import io.trainyard.contract.forecast.Horizon;
import io.trainyard.contract.forecast.SeriesScore;
import io.trainyard.contract.model.PredictedNumber;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.RoundedEstimate;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Words the figures of the single series of a forecast in one language. */
public record SeriesSentences(Sentences sentences) {
  public static final SeriesSentences PLAIN = new SeriesSentences(Sentences.PLAIN);

  private static final int WORST = 3;

  /**
   * Returns, for example, "Off by about 121 per day (9 % of the values). Repeating last week is off
   * by 180."
   */
  public String error(SeriesScore series, ForecastSpan span) {
    return sentences.get(
        "series.error",
        amount(series.error()),
        per(span.unit(), 1, series.share()),
        new VerdictSentences(sentences).baselineName(span),
        amount(series.baseline()));
  }

  /** Returns "Total over the next 14 days: 1,230 (1,100 to 1,360)."; empty without a total. */
  public Optional<String> total(SeriesScore series, ForecastSpan span) {
    String next = new VerdictSentences(sentences).next(new Horizon(span.steps(), span.unit()));
    return Optional.ofNullable(series.total())
        .map(total -> sentences.get("series.total", next, range(total)));
  }

  /** Names the series with the largest errors for their size; empty for a single series. */
  public Optional<String> worst(Assessment assessment) {
    List<SeriesScore> all = assessment.series();
    List<String> named =
        all.stream().limit(Math.min(WORST, all.size() / 2)).map(this::withError).toList();
    return named.isEmpty()
        ? Optional.empty()
        : Optional.of(sentences.get("series.worst", String.join(", ", named)));
  }

  /** Returns the name, the error, the baseline's error, the relative error and the total. */
  public List<String> cells(SeriesScore series) {
    return List.of(
        Words.printable(series.name()),
        amount(series.error()),
        amount(series.baseline()),
        percent(series.share()),
        series.total() == null ? "" : range(series.total()));
  }

  private String withError(SeriesScore series) {
    String share = series.share() == null ? "" : "; " + percent(series.share());
    return Words.printable(series.name()) + " (" + amount(series.error()) + share + ")";
  }

  /** Returns a text such as "per day and series (9 % of the values)". */
  public String per(String unit, int series, @Nullable Double share) {
    String step =
        sentences.find("forecast.per." + unit).orElseGet(() -> sentences.get("forecast.per.step"));
    String each = series > 1 ? sentences.get("forecast.perSeries", step) : step;
    return share == null ? each : sentences.get("forecast.orShare", each, percent(share));
  }

  /** Returns a text such as "1,230 (1,100 to 1,360)", with the digits that the range supports. */
  public String range(PredictedNumber number) {
    double width = number.high() - number.low();
    int decimals = width > 0 ? 1 - (int) Math.floor(Math.log10(width)) : 0;
    // A wide range must not round the total away from the sum of its steps.
    int own = Math.min(0, 1 - (int) Math.log10(Math.max(1, Math.abs(number.value()))));
    return sentences.get(
        "series.range",
        rounded(number.value(), Math.max(decimals, own), RoundingMode.HALF_UP),
        rounded(number.low(), decimals, RoundingMode.FLOOR),
        rounded(number.high(), decimals, RoundingMode.CEILING));
  }

  private String rounded(double figure, int decimals, RoundingMode mode) {
    return RoundedEstimate.text(
        BigDecimal.valueOf(figure).setScale(decimals, mode), sentences.locale());
  }

  /** Formats an error: 0.42, 13 or 1,210. */
  public String amount(double error) {
    MathContext digits = new MathContext(error < 100 ? 2 : 3);
    return RoundedEstimate.text(BigDecimal.valueOf(error).round(digits), sentences.locale());
  }

  /** Returns a text such as "9.1 %"; empty for null. */
  public String percent(@Nullable Double share) {
    return share == null ? "" : amount(100 * share) + " %";
  }
}
