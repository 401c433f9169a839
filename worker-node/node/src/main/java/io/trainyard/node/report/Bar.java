package io.trainyard.node.report;

import io.trainyard.contract.codec.Words;
import java.util.List;

/**
 * An amount in a bar chart.
 *
 * @param low with {@code high} the range of its uncertainty
 * @param text the amount for people
 * @param faint whether the bar is only there for comparison
 */
record Bar(String name, double value, double low, double high, String text, boolean faint) {
  /**
   * @param end the amount of a bar that fills its row
   */
  static Html chart(List<Bar> bars, double end) {
    return Html.of("<table class=\"bars\">{}</table>\n", bars.stream().map(bar -> bar.row(end)));
  }

  private Html row(double end) {
    return Html.of(
        """
        <tr><th>{}</th><td><svg aria-hidden="true"><rect class="{}" y="2" width="{}" height="14"/>\
        <line x1="{}" x2="{}" y1="9" y2="9"/></svg></td><td>{}</td></tr>
        """,
        name,
        (faint ? Plot.Ink.GUIDE : Plot.Ink.FIRST).style(),
        length(value, end),
        length(low, end),
        length(high, end),
        text);
  }

  private static String length(double amount, double end) {
    return (amount > 0 && end > 0 ? Words.number(100 * Math.min(1, amount / end), 3) : "0") + "%";
  }
}
