package io.trainyard.cli.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Formats a line with a progress bar; a narrow terminal shows fewer details. */
public final class ProgressBar {
  private static final int MAX_BAR = 30;
  private static final int MIN_BAR = 8;
  private static final String GAP = "  ";

  private ProgressBar() {}

  /**
   * The line, which is always narrower than the terminal, so that it does not wrap.
   *
   * @param fraction what is done, 0 to 1
   * @param details the texts after the bar, most important first
   * @param unicode whether the terminal can show block characters
   */
  public static String line(
      String start, double fraction, List<String> details, int width, boolean unicode) {
    int room = width - 1;
    String percent = String.format(Locale.ROOT, " %3d %%", (int) Math.floor(fraction * 100));
    List<String> shown = new ArrayList<>(details);
    while (!shown.isEmpty() && barRoom(room, start, percent, shown) < MIN_BAR) {
      shown.remove(shown.size() - 1);
    }
    int bar = Math.min(MAX_BAR, barRoom(room, start, percent, shown));
    String drawn = bar < MIN_BAR ? "" : bar(fraction, bar - 2, unicode);
    String line = start + drawn + percent + text(shown);
    return line.length() > room ? line.substring(0, Math.max(0, room)) : line;
  }

  private static int barRoom(int room, String start, String percent, List<String> details) {
    return room - start.length() - percent.length() - text(details).length();
  }

  private static String text(List<String> details) {
    return details.isEmpty() ? "" : GAP + String.join(GAP, details);
  }

  private static String bar(double fraction, int cells, boolean unicode) {
    int full = (int) Math.round(fraction * cells);
    String done = (unicode ? "█" : "#").repeat(full);
    return "[" + done + (unicode ? "░" : ".").repeat(cells - full) + "]";
  }
}
