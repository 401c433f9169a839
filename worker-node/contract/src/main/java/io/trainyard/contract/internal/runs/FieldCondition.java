package io.trainyard.contract.internal.runs;

import io.trainyard.contract.run.RunView;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A condition on the value of a field, such as {@code >0.8}. A missing value meets only {@code !=}.
 */
public record FieldCondition(RunField field, Predicate<Object> present, boolean acceptsMissing) {
  private static final Pattern FORM = Pattern.compile("([<>!=]=|[<>=~]|(?!!))(.*)", Pattern.DOTALL);

  /**
   * Reads an operator and its operand: {@code <}, {@code <=}, {@code >}, {@code >=}, {@code =},
   * {@code !=}, or {@code ~} for a part of a text. Without an operator, it is {@code =}, which also
   * takes a range {@code a..b}. Returns empty without an operand, or if a limit is no number.
   */
  public static Optional<FieldCondition> parse(RunField field, String text) {
    return parse(field, text, false);
  }

  /** With {@code decimalComma}, "64,32" is both a number and a list. */
  public static Optional<FieldCondition> parse(RunField field, String text, boolean decimalComma) {
    Matcher form = FORM.matcher(text.strip());
    if (!form.matches() || form.group(2).isBlank()) {
      return Optional.empty();
    }
    String operator = form.group(1);
    String typed = form.group(2).strip();
    String operand = decimalComma ? typed.replaceAll("(?<=\\d),(?=\\d)", ".") : typed;
    Optional<Predicate<Object>> test =
        switch (operator) {
          case "<" -> limit(operand).map(limit -> value -> number(value) < limit);
          case "<=" -> limit(operand).map(limit -> value -> number(value) <= limit);
          case ">" -> limit(operand).map(limit -> value -> number(value) > limit);
          case ">=" -> limit(operand).map(limit -> value -> number(value) >= limit);
          case "~" -> Optional.of(value -> lowerCase(value).contains(lowerCase(operand)));
          case "!=" -> Optional.of(equalTo(field, operand).or(equalTo(field, typed)).negate());
          default -> Optional.of(equalTo(field, operand).or(equalTo(field, typed)));
        };
    return test.map(present -> new FieldCondition(field, present, operator.equals("!=")));
  }

  /** A score that is no share counts as missing, or a high loss would meet {@code >0.9}. */
  public boolean accepts(RunView run, @Nullable Object value) {
    return accepts(field == RunField.Fact.SCORE && !RunField.Fact.scoreIsShare(run) ? null : value);
  }

  public boolean accepts(@Nullable Object value) {
    return value == null ? acceptsMissing : present.test(value);
  }

  private static Predicate<Object> equalTo(RunField field, String operand) {
    List<Double> ends =
        Stream.of(operand.split("\\.\\.", 2)).flatMap(end -> limit(end).stream()).sorted().toList();
    if (field == RunField.Fact.TAGS) {
      return tags -> (", " + tags + ", ").contains(", " + operand + ", ");
    } else if (ends.size() == 2) {
      return value -> number(value) >= ends.get(0) && number(value) <= ends.get(1);
    }
    double wanted = limit(operand).orElse(Double.NaN);
    return value ->
        value instanceof Instant time
            ? LocalDate.ofInstant(time, ZoneId.systemDefault()).toString().equals(operand)
            : number(value) == wanted || spelling(value).equalsIgnoreCase(spelling(operand));
  }

  /** A text or a list without the blanks after its commas. */
  private static String spelling(Object value) {
    FieldValue key = FieldValue.of(value);
    return key == null || key.isNumber() ? value.toString() : key.text().replaceAll(", +", ",");
  }

  /** A number, a percentage, or the start of a day in this computer's time zone. */
  private static Optional<Double> limit(String text) {
    String given = text.strip();
    if (given.matches("\\d{4}-\\d\\d-\\d\\d")) {
      try {
        return Optional.of(
            number(LocalDate.parse(given).atStartOfDay(ZoneId.systemDefault()).toInstant()));
      } catch (DateTimeParseException noSuchDay) {
        return Optional.empty();
      }
    }
    double number = number(given.replaceFirst(" ?%$", "e-2"));
    return Double.isNaN(number) ? Optional.empty() : Optional.of(number);
  }

  /** Returns NaN for a text, so that it is within no limit. */
  private static double number(Object value) {
    FieldValue key = FieldValue.of(value);
    return key == null ? Double.NaN : key.number();
  }

  private static String lowerCase(Object value) {
    return value.toString().toLowerCase(Locale.ROOT);
  }
}
