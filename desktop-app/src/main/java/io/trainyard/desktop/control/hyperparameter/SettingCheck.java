package io.trainyard.desktop.control.hyperparameter;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.desktop.text.LocalFormats;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks hyperparameters that users type, with the same limits and warnings on every page. */
public final class SettingCheck {
  private SettingCheck() {}

  /** The message about an invalid value, which is blocking, or about an unusual one. */
  public record Fault(String key, List<Object> arguments, boolean blocking) {
    public Fault {
      arguments = List.copyOf(arguments);
    }

    public String text(Translations texts) {
      return texts.get(key, arguments.toArray());
    }
  }

  /** Checks a number of epochs. {@code begun} counts those that the run has already begun. */
  public static Optional<Fault> epochs(String typed, int begun) {
    Optional<Fault> fault =
        range(typed, 1, Hyperparameters.MAX_EPOCHS, blocking("training.fault.epochs"));
    return fault.isPresent()
        ? fault
        : range(typed, begun, Long.MAX_VALUE, blocking("training.fault.begun", begun));
  }

  /** Checks a batch size against the number of training items, which is 0 if unknown. */
  public static Optional<Fault> batchSize(String typed, long items) {
    Optional<Fault> fault =
        range(typed, 1, Hyperparameters.LARGEST_BATCH, blocking("training.fault.batch"));
    return fault.isPresent() || items == 0
        ? fault
        : range(typed, 1, items, blocking("training.fault.items", items));
  }

  public static Optional<Fault> seed(String typed) {
    return range(typed, Long.MIN_VALUE, Long.MAX_VALUE, blocking("training.fault.seed"));
  }

  /** Warns about a learning rate with which training diverges, but allows it. */
  public static Optional<Fault> learningRate(String typed) {
    double rate = parseNumber(typed);
    if (!(rate > 0) || rate > Hyperparameters.HIGHEST_LEARNING_RATE) {
      return Optional.of(blocking("training.fault.rate"));
    }
    return divergence(rate);
  }

  /** Warns about a valid learning rate with which training usually diverges. */
  public static Optional<Fault> divergence(double learningRate) {
    return Hyperparameters.usuallyDiverges(learningRate)
        ? Optional.of(new Fault("training.fault.diverges", List.of(), false))
        : Optional.empty();
  }

  public static Fault blocking(String key, Object... arguments) {
    return new Fault(key, List.of(arguments), true);
  }

  /** Splits tags at commas, and drops empty ones. */
  public static List<String> tags(String typed) {
    return Stream.of(typed.split(",", -1))
        .map(String::strip)
        .filter(tag -> !tag.isEmpty())
        .toList();
  }

  private static Optional<Fault> range(String typed, long min, long max, Fault fault) {
    try {
      long number = Long.parseLong(typed.strip());
      return number < min || number > max ? Optional.of(fault) : Optional.empty();
    } catch (NumberFormatException e) {
      return Optional.of(fault);
    }
  }

  /** Returns NaN for invalid input. */
  private static double parseNumber(String typed) {
    try {
      return LocalFormats.parse(typed);
    } catch (NumberFormatException e) {
      return Double.NaN;
    }
  }
}
