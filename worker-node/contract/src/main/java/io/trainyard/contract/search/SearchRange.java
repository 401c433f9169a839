package io.trainyard.contract.search;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.HyperparameterType;
import io.trainyard.contract.script.ScriptLimits;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The values that a search tries for one hyperparameter. A range is logarithmic if its ends differ
 * by a factor of 10 or more.
 */
public sealed interface SearchRange {
  /** Two numbers are logarithmic from this factor on. */
  double LOGARITHMIC_FROM = 10;

  /**
   * The value at a place in the range. Every computer gets the same one.
   *
   * @param share from 0 (inclusive) to 1 (exclusive)
   */
  Object at(double share);

  /** How many values there are; infinite for a range of decimal numbers. */
  double size();

  /** The highest number; 0 if the values are not numbers. */
  double highest();

  /** Several values. */
  record Options(List<Object> values) implements SearchRange {
    public Options {
      values = List.copyOf(values);
    }

    @Override
    public Object at(double share) {
      return values.get((int) (share * values.size()));
    }

    @Override
    public double size() {
      return values.size();
    }

    @Override
    public double highest() {
      return values.stream()
          .filter(Number.class::isInstance)
          .mapToDouble(value -> ((Number) value).doubleValue())
          .max()
          .orElse(0);
    }
  }

  /** All numbers from {@code min} to {@code max}, rounded to significant digits. */
  record DecimalRange(double min, double max, int digits) implements SearchRange {
    private static final int USUAL_DIGITS = 3;

    /** A search of trainings needs these digits to draw the same values in a replay. */
    static DecimalRange of(double min, double max) {
      return new DecimalRange(min, max, USUAL_DIGITS);
    }

    /** A narrow range such as 0.99..0.999 gets more digits, or it would have few values. */
    static DecimalRange ofScript(double min, double max) {
      double narrowness = Math.max(Math.abs(min), Math.abs(max)) / (max - min);
      return new DecimalRange(min, max, USUAL_DIGITS + (int) StrictMath.log10(5 * narrowness));
    }

    @Override
    public Object at(double share) {
      double exact =
          isLogarithmic(min, max)
              ? min * StrictMath.pow(max / min, share)
              : min + share * (max - min);
      double rounded = BigDecimal.valueOf(exact).round(new MathContext(digits)).doubleValue();
      return Math.max(min, Math.min(max, rounded));
    }

    @Override
    public double size() {
      return Double.POSITIVE_INFINITY;
    }

    @Override
    public double highest() {
      return max;
    }
  }

  /** All whole numbers from {@code min} to {@code max}. */
  record WholeRange(long min, long max) implements SearchRange {
    @Override
    public Object at(double share) {
      double lowest = (double) min;
      double exact =
          isLogarithmic(lowest, (double) max)
              ? lowest * StrictMath.pow((max + 1.0) / lowest, share)
              : lowest + share * size();
      return Math.max(min, Math.min(max, (long) Math.floor(exact)));
    }

    @Override
    public double size() {
      return (double) max - min + 1;
    }

    @Override
    public double highest() {
      return (double) max;
    }
  }

  private static boolean isLogarithmic(double min, double max) {
    return min > 0 && max / min >= LOGARITHMIC_FROM;
  }

  /**
   * Reads a range such as {@code 0.0001..0.01} or options such as {@code 0,0.2,0.5} or {@code
   * 64,32/128}. Throws INVALID_HYPERPARAMETER with the key.
   */
  static SearchRange parse(HyperparameterDefinition<?> hyperparameter, String text) {
    int dots = text.indexOf("..");
    return dots < 0
        ? options(hyperparameter, text)
        : range(hyperparameter, text.substring(0, dots), text.substring(dots + 2));
  }

  /**
   * Reads the values for an argument of a script. A range is whole if both ends are written so, and
   * options stay as they are typed. Throws INVALID_REQUEST with the name.
   */
  static SearchRange parse(String name, String text) {
    String number = "\\s*([+-]?(?:\\d{1,15}(?:\\.\\d+)?|\\.\\d+)(?:[eE][+-]?\\d{1,2})?)\\s*";
    Matcher ends = Pattern.compile(number + "\\.\\." + number).matcher(text);
    if (ends.matches()) {
      return range(name, ends.group(1), ends.group(2));
    }
    List<String> values = Arrays.stream(text.split(",", -1)).map(String::strip).distinct().toList();
    if (values.size() < 2 || !values.stream().allMatch(ScriptLimits::isName)) {
      throw SearchRequest.invalid(name, ReasonCode.SEARCH_NEEDS_VALUES, name);
    }
    return new Options(List.copyOf(values));
  }

  private static SearchRange range(String name, String from, String to) {
    double min = Double.parseDouble(from);
    double max = Double.parseDouble(to);
    if (min >= max) {
      throw SearchRequest.invalid(name, ReasonCode.SETTING_RANGE_REVERSED, name, from, to);
    } else if (!(from + to).matches("[\\d+-]+")) {
      return DecimalRange.ofScript(min, max);
    } else if (min == 0 && max == 1) {
      throw SearchRequest.invalid(name, ReasonCode.SEARCH_RANGE_AMBIGUOUS, name);
    }
    return new WholeRange((long) min, (long) max);
  }

  private static SearchRange range(
      HyperparameterDefinition<?> hyperparameter, String from, String to) {
    boolean whole = hyperparameter.type() instanceof HyperparameterType.WholeNumber;
    if (!whole && !(hyperparameter.type() instanceof HyperparameterType.DecimalNumber)) {
      throw invalid(
          hyperparameter, CodedReason.of(ReasonCode.SETTING_WITHOUT_RANGE, hyperparameter.key()));
    }
    Number min = (Number) hyperparameter.fromText(from);
    Number max = (Number) hyperparameter.fromText(to);
    if (min.doubleValue() >= max.doubleValue()) {
      throw invalid(
          hyperparameter,
          CodedReason.of(
              ReasonCode.SETTING_RANGE_REVERSED, hyperparameter.key(), from.strip(), to.strip()));
    }
    return whole
        ? new WholeRange(min.longValue(), max.longValue())
        : DecimalRange.of(min.doubleValue(), max.doubleValue());
  }

  private static SearchRange options(HyperparameterDefinition<?> hyperparameter, String text) {
    boolean lists =
        hyperparameter.type() instanceof HyperparameterType.WholeNumbers
            || hyperparameter.type() instanceof HyperparameterType.Layers;
    List<Object> values =
        Arrays.stream(text.split(lists ? "/" : ",", -1))
            .<Object>map(hyperparameter::fromText)
            .distinct()
            .toList();
    if (values.size() < 2) {
      throw invalid(
          hyperparameter,
          CodedReason.of(ReasonCode.SETTING_NEEDS_VALUES, hyperparameter.key()),
          hyperparameter.type() instanceof HyperparameterType.Layers ? 2 : lists ? 1 : 0);
    }
    return new Options(values);
  }

  private static TrainyardException invalid(
      HyperparameterDefinition<?> hyperparameter, CodedReason reason, Object... details) {
    return TrainyardException.ofField(
        ErrorCode.INVALID_HYPERPARAMETER, hyperparameter.key(), reason, details);
  }
}
