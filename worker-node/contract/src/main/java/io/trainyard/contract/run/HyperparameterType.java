package io.trainyard.contract.run;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.internal.layers.LayerPreset;
import io.trainyard.contract.internal.layers.LayerText;
import io.trainyard.contract.internal.layers.PastedText;
import io.trainyard.contract.internal.text.TimeText;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The values that a hyperparameter can have.
 *
 * @param <T> the Java type of a value
 */
public sealed interface HyperparameterType<T> {
  /** Converts a JSON value; empty if it is not allowed. */
  Optional<T> fromJson(Object value);

  /** Converts what a user has typed; empty if it is not allowed. */
  Optional<T> fromText(String text);

  /** The value as a user types it. */
  default String toText(T value) {
    return value.toString();
  }

  /** The allowed values in words, such as "a number from 0 to 1". */
  String allowed();

  /** A whole number in a range. */
  record WholeNumber(long min, long max) implements HyperparameterType<Long> {
    @Override
    public Optional<Long> fromJson(Object value) {
      boolean whole = value instanceof Integer || value instanceof Long;
      return whole ? inRange(((Number) value).longValue()) : Optional.empty();
    }

    @Override
    public Optional<Long> fromText(String text) {
      try {
        return inRange(Long.parseLong(text.strip()));
      } catch (NumberFormatException e) {
        return Optional.empty();
      }
    }

    private Optional<Long> inRange(long value) {
      return value >= min && value <= max ? Optional.of(value) : Optional.empty();
    }

    @Override
    public String allowed() {
      return min == Long.MIN_VALUE
          ? "a whole number of at most 64 bits"
          : "a whole number from " + min + " to " + max;
    }
  }

  /**
   * A number in a range.
   *
   * @param minAllowed whether the lowest value is allowed itself
   */
  record DecimalNumber(double min, boolean minAllowed, double max)
      implements HyperparameterType<Double> {
    @Override
    public Optional<Double> fromJson(Object value) {
      return value instanceof Number number ? inRange(number.doubleValue()) : Optional.empty();
    }

    @Override
    public Optional<Double> fromText(String text) {
      try {
        return inRange(Double.parseDouble(text.strip()));
      } catch (NumberFormatException e) {
        return Optional.empty();
      }
    }

    private Optional<Double> inRange(double value) {
      boolean enough = value > min || (minAllowed && value == min);
      return enough && value <= max ? Optional.of(value) : Optional.empty();
    }

    @Override
    public String toText(Double value) {
      return BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
    }

    @Override
    public String allowed() {
      String most = toText(max);
      return minAllowed
          ? "a number from " + toText(min) + " to " + most
          : "a number above " + toText(min) + " and at most " + most;
    }
  }

  /** One of several words. */
  record Choice(List<String> options) implements HyperparameterType<String> {
    public Choice {
      options = List.copyOf(options);
    }

    @Override
    public Optional<String> fromJson(Object value) {
      return value instanceof String text ? fromText(text) : Optional.empty();
    }

    @Override
    public Optional<String> fromText(String text) {
      return Optional.of(text.strip().toLowerCase(Locale.ROOT)).filter(options::contains);
    }

    @Override
    public String allowed() {
      return Words.all(options, "or");
    }
  }

  /** True or false. */
  record Switch() implements HyperparameterType<Boolean> {
    @Override
    public Optional<Boolean> fromJson(Object value) {
      return value instanceof Boolean on ? Optional.of(on) : Optional.empty();
    }

    @Override
    public Optional<Boolean> fromText(String text) {
      return switch (text.strip().toLowerCase(Locale.ROOT)) {
        case "true", "yes", "on" -> Optional.of(true);
        case "false", "no", "off" -> Optional.of(false);
        default -> Optional.empty();
      };
    }

    @Override
    public String allowed() {
      return "true or false";
    }
  }

  /**
   * The layers of a network as one text, or {@code auto}. In JSON, each layer may also be a text of
   * its own in a list. For a text with a fault, both conversions throw INVALID_HYPERPARAMETER,
   * which names the layer.
   */
  record Layers() implements HyperparameterType<String> {
    @Override
    public Optional<String> fromJson(Object value) {
      if (value instanceof List<?> list && list.stream().allMatch(String.class::isInstance)) {
        return fromText(list.stream().map(Object::toString).collect(Collectors.joining(",")));
      }
      return value instanceof String text ? fromText(text) : Optional.empty();
    }

    @Override
    public Optional<String> fromText(String typed) {
      String text = PastedText.plain(typed);
      return Optional.of(
          text.strip().equalsIgnoreCase(LayerText.AUTO)
              ? LayerText.AUTO
              : LayerPreset.named(text)
                  .map(LayerPreset::key)
                  .orElseGet(() -> LayerText.canonical(LayerText.parse(text))));
    }

    @Override
    public String allowed() {
      return "a preset such as lenet-5, or layers such as \"conv 32, relu, maxpool 2\"";
    }
  }

  /**
   * A time budget such as {@code 1h30m}, or {@code quick}, {@code standard} or {@code best}. In
   * JSON, it may also be a number of seconds.
   */
  record Time() implements HyperparameterType<String> {
    @Override
    public Optional<String> fromJson(Object value) {
      if (value instanceof Number seconds) {
        return TimeText.ofSeconds(seconds.doubleValue());
      }
      return value instanceof String text ? fromText(text) : Optional.empty();
    }

    @Override
    public Optional<String> fromText(String text) {
      return TimeText.canonical(text);
    }

    @Override
    public String allowed() {
      return "quick, standard, best, or a time with its unit from 1s to 168h, such as 30m or 1h30m";
    }
  }

  /** One or more whole numbers, each in a range. */
  record WholeNumbers(int mostNumbers, int min, int max)
      implements HyperparameterType<List<Integer>> {
    @Override
    public Optional<List<Integer>> fromJson(Object value) {
      if (!(value instanceof List<?> list) || list.isEmpty() || list.size() > mostNumbers) {
        return Optional.empty();
      }
      boolean valid =
          list.stream()
              .allMatch(n -> n instanceof Integer number && number >= min && number <= max);
      return valid
          ? Optional.of(list.stream().map(Integer.class::cast).toList())
          : Optional.empty();
    }

    @Override
    public Optional<List<Integer>> fromText(String text) {
      try {
        return fromJson(
            Arrays.stream(PastedText.plain(text).split(",", -1))
                .map(String::strip)
                .map(Integer::valueOf)
                .collect(Collectors.toList()));
      } catch (NumberFormatException e) {
        return Optional.empty();
      }
    }

    @Override
    public String toText(List<Integer> value) {
      return value.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    @Override
    public String allowed() {
      return "1 to " + mostNumbers + " whole numbers from " + min + " to " + max;
    }
  }
}
