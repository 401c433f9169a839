package io.trainyard.node.report;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.internal.chart.RoundTicks;
import java.util.Locale;
import java.util.stream.DoubleStream;

/** An axis of a plot, from one round number to another in a few steps. */
record Axis(String title, double from, double step, int steps) {
  private static final int USUAL_STEPS = 5;

  /** Values are limited, because differences of an imported run's numbers could overflow. */
  private static final double LARGEST = 1e100;

  static boolean canShow(double value) {
    return Math.abs(value) <= LARGEST;
  }

  static Axis ofPercent(String title) {
    return new Axis(title + " (%)", 0, 100.0 / USUAL_STEPS, USUAL_STEPS);
  }

  /**
   * Returns an axis that holds all values.
   *
   * @param smallestStep 1 for whole numbers, else 0
   */
  static Axis around(String title, DoubleStream values, double smallestStep) {
    double[] sorted = values.filter(Axis::canShow).sorted().toArray();
    double low = sorted.length == 0 ? 0 : sorted[0];
    double high = sorted.length == 0 ? 1 : sorted[sorted.length - 1];
    double width = Math.max(high - low, Math.max(Math.abs(high) * 1e-3, 1 / LARGEST));
    double step =
        Math.max(smallestStep, RoundTicks.step(low == 0 && high == 0 ? 1 : width / USUAL_STEPS));
    double from = Math.floor(low / step) * step;
    return new Axis(title, from, step, Math.max(1, (int) Math.ceil((high - from) / step - 1e-9)));
  }

  double tick(int number) {
    return from + number * step;
  }

  /** Large and tiny numbers are shortened, so that they fit beside the plot. */
  String label(int number) {
    double value = Math.rint(tick(number) / step) * step + 0.0;
    double largest = Math.max(Math.abs(from), Math.abs(tick(steps)));
    if (value != 0 && (largest >= 1e9 || largest < 1e-3)) {
      return String.format(Locale.ROOT, "%.3g", value);
    }
    if (value != 0 && largest >= 1e5) {
      return largest >= 1e6
          ? Words.number(value / 1e6, 5) + " M"
          : Words.number(value / 1e3, 5) + " k";
    }
    return step >= 1 ? Words.amount(value) : Words.number(value, 6);
  }

  /** Returns where the value lies on the axis, from 0 to 1. */
  double position(double value) {
    return (value - from) / (step * steps);
  }

  Axis titled(String other) {
    return new Axis(other, from, step, steps);
  }
}
