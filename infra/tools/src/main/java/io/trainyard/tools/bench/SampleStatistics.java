package io.trainyard.tools.bench;

import java.util.List;

/** Statistics of at least one measured value. Immutable. */
record SampleStatistics(List<Double> values) {
  SampleStatistics {
    if (values.isEmpty()) {
      throw new IllegalArgumentException("There are no values.");
    }
    values = values.stream().sorted().toList();
  }

  int count() {
    return values.size();
  }

  double min() {
    return values.get(0);
  }

  double max() {
    return values.getLast();
  }

  /** The middle value, or the mean of the two middle values. */
  double median() {
    int half = count() / 2;
    return count() % 2 == 1 ? values.get(half) : (values.get(half - 1) + values.get(half)) / 2;
  }

  /** The smallest value that at least this share of all values, up to 1, does not exceed. */
  double percentile(double share) {
    if (!(share > 0 && share <= 1)) {
      throw new IllegalArgumentException(
          "A share must be above 0 and at most 1, not " + share + ".");
    }
    return values.get((int) Math.ceil(share * count()) - 1);
  }
}
