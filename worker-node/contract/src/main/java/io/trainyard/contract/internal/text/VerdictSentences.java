package io.trainyard.contract.internal.text;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.detection.DetectionRates;
import io.trainyard.contract.forecast.ForecastSpan;
import io.trainyard.contract.forecast.Horizon;
import io.trainyard.contract.score.Assessment;
import io.trainyard.contract.score.Estimate;
import io.trainyard.contract.score.RareClass;
import io.trainyard.contract.score.RoundedEstimate;
import io.trainyard.contract.score.ScoreMetric;
import io.trainyard.contract.score.Sums;
import io.trainyard.contract.score.TagRates;
import io.trainyard.contract.score.ThresholdCurve;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Optional;
import java.util.stream.Stream;

/** Words an estimate in one language. */
public record VerdictSentences(Sentences sentences) {
  /**
   * If exactly one class is rare, the largest class has this fraction of the items only when a
   * third one is absent or tiny. Estimates of version 0.5.0 and older do not state their number of
   * classes.
   */
  private static final double DOMINANT_CLASS = 0.78;

  public static final VerdictSentences PLAIN = new VerdictSentences(Sentences.PLAIN);

  /** Below this precision, "1 in 3" is more exact than tenths are. */
  private static final double MOSTLY_FALSE = 0.35;

  /** Returns whether a verdict must warn of chance. A forecast has a finding for that instead. */
  public static boolean warnsOfChance(Estimate estimate) {
    return !estimate.beatsBaseline() && estimate.span() == null;
  }

  /** Returns whether the verdict leads with a rare class of which most cases are missed. */
  public static boolean warnsOfMisses(Estimate estimate) {
    RareClass rare = estimate.rare();
    return rare != null && isOneOfTwo(rare, estimate) && rare.mostlyMissed();
  }

  public Optional<String> chanceWarning(Estimate estimate) {
    return warnsOfChance(estimate)
        ? Optional.of(sentences.get("verdict.nearChance"))
        : Optional.empty();
  }

  /** Returns the figure for lists: "91 %", or what the model finds of a rare class. */
  public String figure(Estimate estimate) {
    return rareFigure(estimate)
        .orElseGet(() -> marked(estimate, withFigures("verdict.figure.", estimate.current())));
  }

  /** Returns the figure with its interval, for comparisons: "91 % (86 to 95)". */
  public String withInterval(Estimate estimate) {
    return marked(estimate, withFigures("verdict.brief.", estimate));
  }

  public String score(Estimate estimate) {
    return marked(estimate, withFigures("verdict.bar.", estimate));
  }

  /** Puts "does not hold" before a figure or its title, if that is so. */
  public String marked(Estimate estimate, String figure) {
    return estimate.holds() ? figure : sentences.get("verdict.figure.void", figure);
  }

  /** Says why the estimate does not hold, or which test items it does not count. */
  public Optional<String> caveat(Estimate estimate) {
    return Optional.ofNullable(estimate.caveat())
        .map(caveat -> sentences.get("verdict.caveat." + caveat.name()));
  }

  /** Words a rounded figure of a metric: "91 % right" or "off by 12,400". */
  public String score(ScoreMetric metric, BigDecimal figure) {
    return sentences.get(
        "verdict.bar." + metric.word(), RoundedEstimate.text(figure, sentences.locale()));
  }

  /** Returns a sentence such as "Expect about 91 % right (86 to 95).", after its caveat. */
  public String expectation(Estimate estimate) {
    return caveat(estimate).map(text -> text + " ").orElse("") + promise(estimate);
  }

  /** Returns the {@link #expectation} without its caveat. */
  public String promise(Estimate estimate) {
    DetectionRates boxes = estimate.boxes();
    if (boxes != null) {
      return sentences.get("verdict.boxes", boxes.found(), boxes.objects(), boxes.invented());
    }
    TagRates tags = estimate.tags();
    if (tags != null) {
      return sentences.get(
              "verdict.tags", Math.round(100 * tags.recall()), Math.round(100 * tags.precision()))
          + " "
          + withFigures("verdict.expect.", estimate);
    }
    RareClass rare = estimate.rare();
    if (rare != null && isOneOfTwo(rare, estimate)) {
      return rare.threshold() == null
          ? finds(rare)
          : sentences.get("verdict.rare.missed", Words.printable(rare.name()));
    }
    ForecastSpan span = estimate.span();
    return span == null ? withFigures("verdict.expect.", estimate) : expectation(estimate, span);
  }

  private String rates(DetectionRates boxes) {
    long drawn = boxes.found() + boxes.invented();
    return sentences.get(
        "verdict.boxes.rates",
        Math.round(100 * boxes.recall()),
        (long) Math.floor(100 * boxes.recallLow()),
        (long) Math.ceil(100 * boxes.recallHigh()),
        Math.round(100.0 * boxes.found() / Math.max(1, drawn)),
        drawn);
  }

  /** Only then does the rare class lead. Among several classes, the accuracy says more. */
  private static boolean isOneOfTwo(RareClass rare, Estimate estimate) {
    return rare.classes() != null
        ? rare.classes() == 2
        : rare.threshold() != null || estimate.baseline() >= DOMINANT_CLASS;
  }

  /** Words the recall and the precision of a rare class as counts, such as "7 of 10". */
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

  /** A forecast that 0.3.0 has stored has no details, and keeps the verdict of that version. */
  private String expectation(Estimate estimate, ForecastSpan span) {
    String next = next(new Horizon(span.steps(), span.unit()));
    ForecastSpan.Details details = span.details();
    if (details == null) {
      return fill("verdict.expect.forecast", estimate, next);
    }
    SeriesSentences series = new SeriesSentences(sentences);
    String per = series.per(span.unit(), details.series(), details.share());
    return fill("verdict.expect.eachStep", estimate, sentences.get("forecast.over", per, next));
  }

  /** Words the score of the baseline, and what else a reader of the figure must know. */
  public String baseline(Estimate estimate) {
    String changed = estimate.changed() == null ? "" : " " + sentences.get("verdict.changed");
    DetectionRates boxes = estimate.boxes();
    if (boxes != null) {
      // Guessing finds no objects, so the average precisions take its place.
      BigDecimal strict =
          BigDecimal.valueOf(100 * boxes.map50to95())
              .setScale(estimate.rounded().value().scale(), RoundingMode.HALF_UP);
      return rates(boxes)
          + " "
          + fill("verdict.expect.map50", estimate, RoundedEstimate.text(strict, sentences.locale()))
          + changed;
    }
    Sums sums = estimate.sums();
    String about = sums == null ? "" : " " + new SumsSentences(sentences).of(sums);
    return guessing(estimate) + about + changed;
  }

  private String guessing(Estimate estimate) {
    RareClass rare = estimate.rare();
    if (rare != null && isOneOfTwo(rare, estimate)) {
      return fill("verdict.baseline.rare", estimate, "")
          + (rare.threshold() == null ? "" : " " + finds(rare));
    } else if (rare != null) {
      long found = Math.round(10 * rare.recall());
      long precision = Math.round(100 * rare.precision());
      return withFigures("verdict.baseline.", estimate)
          + " "
          + sentences.get("verdict.rare.ofSeveral", found, Words.printable(rare.name()), precision);
    }
    if (estimate.sums() != null && estimate.sums().answer().equals(Sums.EXPECTED)) {
      return fill("verdict.baseline.expected", estimate, "");
    }
    return estimate.span() == null
        ? withFigures("verdict.baseline.", estimate)
        : fill("verdict.baseline.forecast", estimate, baselineName(estimate));
  }

  /** Returns a text such as "Always guessing" or "Repeating the last week". */
  public String baselineName(Estimate estimate) {
    ForecastSpan span = estimate.span();
    return span == null ? sentences.get("verdict.guessing") : baselineName(span);
  }

  String baselineName(ForecastSpan span) {
    return sentences
        .find("forecast.repeating." + span.repeated())
        .orElseGet(() -> sentences.get("forecast.repeating.season"));
  }

  /** Returns "finds 70 %" for lists in which an accuracy would hide a rare class; else empty. */
  public Optional<String> rareFigure(Estimate estimate) {
    return Optional.ofNullable(estimate.current().rare())
        .filter(rare -> isOneOfTwo(rare, estimate))
        .map(rare ->
            rare.threshold() == null
                ? sentences.get("verdict.figure.rare", Math.round(100 * rare.recall()))
                : sentences.get("verdict.figure.missed"))
        .map(figure -> marked(estimate, figure));
  }

  /** What a comparison adds to the figure that ranks a run: "; finds 70 % of cases", or nothing. */
  public String inUse(Estimate estimate) {
    if (estimate.sums() != null) {
      return new SumsSentences(sentences).brief(estimate.sums()).map("; "::concat).orElse("");
    }
    return rareFigure(estimate)
        .or(() -> Optional.ofNullable(estimate.atThreshold()).map(this::score))
        .map(figure ->
            estimate.atThreshold() == null
                ? "; " + figure
                : " " + sentences.get("verdict.inUse", figure))
        .orElse("");
  }

  /** Names the stored threshold of a model of two classes. */
  public String threshold(Assessment assessment, double value) {
    ThresholdCurve curve = assessment.curve();
    String second = curve == null ? assessment.classes().get(1).name() : curve.thresholdClass();
    return sentences.get(
        "verdict.threshold",
        Words.printable(second),
        value,
        assessment.atThreshold() == null ? 0 : 1);
  }

  /** Says on how many items or backtests the estimate rests. */
  public String measured(Estimate estimate) {
    DetectionRates boxes = estimate.boxes();
    if (boxes != null) {
      return sentences.get(
          "verdict.measured.boxes", estimate.items(), boxes.objects(), boxes.threshold());
    }
    if (estimate.changed() != null) {
      return sentences.get("verdict.measured.changed", estimate.items());
    }
    ForecastSpan span = estimate.span();
    return span == null
        ? sentences.get("verdict.measured", estimate.items())
        : sentences.get("verdict.measured.forecast", span.backtests());
  }

  /** Returns a text such as "the next 14 days". */
  public String next(Horizon horizon) {
    return sentences
        .find("forecast.next." + horizon.unit(), horizon.steps())
        .orElseGet(() -> sentences.get("forecast.next.step", horizon.steps()));
  }

  /** The text whose key is the prefix and the metric, with the rounded figures. */
  private String withFigures(String prefix, Estimate estimate) {
    return fill(prefix + estimate.score().metric().word(), estimate, "");
  }

  private String fill(String key, Estimate estimate, String words) {
    RoundedEstimate rounded = estimate.rounded();
    Stream<String> figures =
        Stream.of(rounded.value(), rounded.low(), rounded.high(), rounded.baseline())
            .map(figure -> RoundedEstimate.text(figure, sentences.locale()));
    return sentences.get(key, Stream.concat(figures, Stream.of(words)).toArray());
  }
}
