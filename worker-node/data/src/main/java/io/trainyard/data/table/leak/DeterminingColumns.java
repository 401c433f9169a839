package io.trainyard.data.table.leak;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds a few columns that determine the label together, such as the parts of a total. Stepwise
 * selection: it adds the most helpful column until nothing is left to explain, and then drops the
 * needless ones.
 */
final class DeterminingColumns {
  private static final int MAX_COLUMNS = 4;

  /** The fraction of the label's variance or Gini impurity that rounding can leave. */
  private static final double NOTHING = 1e-5;

  /** With fewer rows, some of many columns could fit by chance. */
  private static final int MIN_ROWS = 50;

  private DeterminingColumns() {}

  interface Fit {
    List<Integer> candidates();

    /** Returns the fraction of the label's spread that remains, from 0 (determined) to 1. */
    double unexplained(List<Integer> columns);
  }

  /** Returns the positions of such columns among the inputs, in order, or none. */
  static List<Integer> find(RowSample sample, boolean number) {
    if (sample.rows() < MIN_ROWS) {
      return List.of();
    }
    Fit fit = number ? new LinearFit(sample) : new CombinationFit(sample);
    List<Integer> chosen = new ArrayList<>();
    while (fit.unexplained(chosen) > NOTHING) {
      Optional<Integer> next = mostHelpful(fit, chosen);
      if (next.isEmpty() || chosen.size() == MAX_COLUMNS) {
        return List.of();
      }
      chosen.add(next.get());
    }
    for (Integer column : List.copyOf(chosen)) {
      if (fit.unexplained(chosen.stream().filter(c -> !c.equals(column)).toList()) <= NOTHING) {
        chosen.remove(column);
      }
    }
    return chosen.stream().sorted().toList();
  }

  private static Optional<Integer> mostHelpful(Fit fit, List<Integer> chosen) {
    record Tried(int column, double unexplained) {}
    return fit.candidates().stream()
        .filter(column -> !chosen.contains(column))
        .map(
            c ->
                new Tried(
                    c, fit.unexplained(Stream.concat(chosen.stream(), Stream.of(c)).toList())))
        .min(Comparator.comparingDouble(Tried::unexplained))
        .map(Tried::column);
  }
}
