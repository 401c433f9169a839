package io.trainyard.node.report;

import io.trainyard.contract.codec.Words;

/**
 * An amount in a bar chart. Lengths are in percent of the row.
 *
 * @param text the amount for people
 * @param faint whether the bar is only there for comparison
 * @param low the lower end of its uncertainty; {@code high} is the upper end
 */
record Bar(String name, String text, boolean faint, String length, String low, String high) {
  static Bar of(
      String name, String text, boolean faint, double end, double value, double low, double high) {
    return new Bar(name, text, faint, percent(value, end), percent(low, end), percent(high, end));
  }

  private static String percent(double amount, double end) {
    return amount > 0 && end > 0 ? Words.number(100 * Math.min(1, amount / end), 3) : "0";
  }
}
