package io.trainyard.tools.bench;

import io.trainyard.cli.text.Style;
import io.trainyard.cli.text.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** What {@code bench --serve} has measured. */
record ServingReport(Machine machine, String runId, First first, List<Load> loads, File file) {
  /**
   * The first prediction of the bench.
   *
   * @param afterStart whether the master had answered no other one, and no run was trained for it
   */
  record First(double seconds, double masterSeconds, boolean afterStart) {}

  /**
   * Requests with one row each, from clients that wait for each answer.
   *
   * @param masterMillis processor time of the master for each request
   */
  record Load(
      String route,
      int clients,
      double medianMillis,
      double p99Millis,
      double perSecond,
      double masterMillis) {}

  /** One table file, with the size of the master's heap before and after it. */
  record File(
      int rows,
      double seconds,
      double masterSeconds,
      double heapMegabytesBefore,
      double heapMegabytesAfter) {}

  List<String> lines(Style style) {
    Table table =
        new Table("ROUTE", ">CLIENTS", ">MEDIAN MS", ">99 % MS", ">ROWS/S", ">MASTER CPU MS");
    for (Load load : loads) {
      table.row(
          load.route(),
          Integer.toString(load.clients()),
          format("%.2f", load.medianMillis()),
          format("%.2f", load.p99Millis()),
          format("%,.0f", load.perSecond()),
          format("%.2f", load.masterMillis()));
    }
    List<String> lines = new ArrayList<>();
    lines.add(
        format("%d cores, %s, Java %s", machine.cores(), machine.processor(), machine.java()));
    lines.add(
        format(
                "First prediction: %.2f s; master: %.2f s of processor time",
                first.seconds(), first.masterSeconds())
            + (first.afterStart()
                ? ""
                : " (not after a start; for that, run `trainyard down` and the bench again)"));
    lines.addAll(table.lines(style));
    lines.add(
        format(
            "A file of %,d rows: %.1f s; master: %.1f s of processor time, heap from %.0f to %.0f MB",
            file.rows(),
            file.seconds(),
            file.masterSeconds(),
            file.heapMegabytesBefore(),
            file.heapMegabytesAfter()));
    return lines;
  }

  @SuppressWarnings("AnnotateFormatMethod")
  private static String format(String pattern, Object... values) {
    return String.format(Locale.ROOT, pattern, values);
  }
}
