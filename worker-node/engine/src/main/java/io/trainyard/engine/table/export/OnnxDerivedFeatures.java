package io.trainyard.engine.table.export;

import io.trainyard.contract.dataset.DerivedInput;
import io.trainyard.contract.dataset.Feature;
import io.trainyard.contract.dataset.InputColumn.NumberInput;
import io.trainyard.data.table.DerivedValues;
import io.trainyard.engine.graph.OnnxGraph;
import io.trainyard.engine.graph.TensorType;
import java.util.List;

/**
 * Computes {@link DerivedValues} in an ONNX graph, for all numeric columns at once. The calendar
 * follows Hinnant's civil_from_days, in which a year starts in March.
 *
 * @param values the tensor of the cells, with dates in seconds
 * @param usable a boolean tensor that is false where a value is missing
 */
record OnnxDerivedFeatures(
    OnnxGraph graph, List<NumberInput> columns, String values, String usable) {
  private static final long SECONDS_OF_HOUR = 60 * 60;
  private static final long DAYS_OF_400_YEARS = 146_097;

  /** The number of days in five months, after which the lengths of months repeat. */
  private static final long DAYS_OF_5_MONTHS = 153;

  /** Returns the standardised feature for every column, including those that do not use it. */
  String of(DerivedInput input) {
    String value =
        switch (input) {
          case GAP -> graph.apply("Not", usable);
          case HOUR -> withConstant(hours(), "Mod", 24);
          // The first day is a Wednesday.
          case WEEKDAY ->
              withConstant(withConstant(withConstant(days(), "Add", 2), "Mod", 7), "Add", 1);
          case DAY -> dayOfMonth(dayOfYear());
          case MONTH ->
              withConstant(
                  withConstant(withConstant(monthOf(dayOfYear()), "Add", 2), "Mod", 12), "Add", 1);
        };
    Feature scale = input.feature("");
    String centred =
        binary(graph.cast(value, TensorType.DOUBLE), "Sub", graph.doubles(scale.mean()));
    return graph.cast(binary(centred, "Div", graph.doubles(scale.deviation())), TensorType.FLOAT);
  }

  private String hours() {
    String fills = graph.doubles(columns.stream().mapToDouble(NumberInput::fill).toArray());
    String earliest = graph.doubles((double) DerivedValues.EARLIEST_SECONDS);
    String filled = graph.apply("Where", usable, values, fills);
    String latest = graph.doubles((double) DerivedValues.LATEST_SECONDS);
    String limited = binary(binary(filled, "Max", earliest), "Min", latest);
    return withConstant(
        graph.cast(binary(limited, "Sub", earliest), TensorType.INT64), "Div", SECONDS_OF_HOUR);
  }

  private String days() {
    return withConstant(hours(), "Div", 24);
  }

  private String dayOfYear() {
    String day = withConstant(days(), "Mod", DAYS_OF_400_YEARS);
    String leapDays =
        binary(
            binary(withConstant(day, "Div", 1460), "Sub", withConstant(day, "Div", 36_524)),
            "Add",
            withConstant(day, "Div", DAYS_OF_400_YEARS - 1));
    String year = withConstant(binary(day, "Sub", leapDays), "Div", 365);
    String earlierLeapDays =
        binary(withConstant(year, "Div", 4), "Sub", withConstant(year, "Div", 100));
    return binary(day, "Sub", binary(withConstant(year, "Mul", 365), "Add", earlierLeapDays));
  }

  /** Returns the month, counted from 0 for March. */
  private String monthOf(String dayOfYear) {
    return withConstant(
        withConstant(withConstant(dayOfYear, "Mul", 5), "Add", 2), "Div", DAYS_OF_5_MONTHS);
  }

  private String dayOfMonth(String dayOfYear) {
    String first =
        withConstant(
            withConstant(withConstant(monthOf(dayOfYear), "Mul", DAYS_OF_5_MONTHS), "Add", 2),
            "Div",
            5);
    return withConstant(binary(dayOfYear, "Sub", first), "Add", 1);
  }

  private String withConstant(String tensor, String operator, long number) {
    return binary(tensor, operator, graph.integers(number));
  }

  private String binary(String left, String operator, String right) {
    return graph.apply(operator, left, right);
  }
}
