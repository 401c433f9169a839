package io.trainyard.data.table;

import io.trainyard.contract.dataset.DerivedInput;
import io.trainyard.contract.dataset.NumericColumnFormat;
import java.util.ArrayList;
import java.util.List;

/** Finds the parts of the calendar in which the dates of a column differ. Not thread-safe. */
final class VaryingParts {
  private final List<DerivedInput> all;
  private final List<DerivedInput> constant;
  private double first = Double.NaN;

  VaryingParts(NumericColumnFormat syntax) {
    this.all = DerivedValues.partsOf(syntax);
    this.constant = new ArrayList<>(all);
  }

  void add(double seconds) {
    if (Double.isNaN(first)) {
      first = seconds;
    } else if (!constant.isEmpty()) {
      constant.removeIf(
          part -> DerivedValues.of(part, seconds, false) != DerivedValues.of(part, first, false));
    }
  }

  List<DerivedInput> parts() {
    return all.stream().filter(part -> !constant.contains(part)).toList();
  }
}
