package io.trainyard.tools.soak;

import io.trainyard.cli.cluster.AuditText;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.cli.text.Style;
import io.trainyard.cli.text.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

record SoakText(SoakReport report) {

  List<String> lines(Style style) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "Soak of %s on %s, seed %s."
            .formatted(
                QuantityFormat.count(report.minutes(), "minute"), report.dataset(), report.seed()));
    lines.addAll(faults(style));
    lines.add(
        "Submissions: " + report.accepted() + " accepted; refused: " + counted(report.refused()));
    lines.add("Requests for runs: " + counted(report.orders()));
    lines.add("Runs: " + counted(report.tally().runs()));
    lines.add("Failures: " + counted(report.tally().failures()));
    lines.add("Attempts: " + counted(report.tally().attempts()));
    lines.add("Losses: " + counted(report.tally().losses()));
    lines.add(stream());
    lines.addAll(new SoakResourceText(report).lines(style));
    if (report.audit() != null) {
      new AuditText(report.audit()).lines(style).forEach(line -> lines.add("Audit: " + line));
    }
    lines.addAll(verdict(style));
    return lines;
  }

  private List<String> faults(Style style) {
    Table table =
        new Table(
            ">AT S",
            "FAULT",
            "SERVICE",
            ">FROZEN S",
            ">HEALTHY AFTER S",
            "RUN",
            ">CONTINUED AFTER S");
    for (FaultRecord fault : report.faults()) {
      table.row(
          seconds(fault.atSeconds()),
          fault.kind().name(),
          fault.service(),
          fault.frozenSeconds() == 0 ? "" : Long.toString(fault.frozenSeconds()),
          fault.upSeconds() == null ? "never" : seconds(fault.upSeconds()),
          fault.run() == null ? "" : fault.run(),
          continuedAfter(fault));
    }
    return table.lines(style);
  }

  private static String continuedAfter(FaultRecord fault) {
    if (fault.run() == null) {
      return "";
    }
    return fault.runSeconds() == null ? "never" : seconds(fault.runSeconds());
  }

  private static String seconds(@Nullable Double seconds) {
    return String.format(Locale.ROOT, "%.1f", seconds);
  }

  private static String counted(Map<String, Integer> counts) {
    return counts.isEmpty()
        ? "none"
        : new TreeMap<>(counts)
            .entrySet().stream()
                .map(count -> count.getValue() + " " + count.getKey())
                .collect(Collectors.joining(", "));
  }

  private String stream() {
    ClusterStreamListener.StreamCounts counts = report.stream();
    return "Live stream: %s events, reconnections: %s, gaps: %s, resets: %s, duplicates: %s, %s"
        .formatted(
            counts.events(),
            counts.reconnects(),
            counts.gaps(),
            counts.resets(),
            counts.doubled(),
            missingMetrics());
  }

  private String missingMetrics() {
    ReceivedMetricPoints.MissedPoints missedPoints = report.unheard();
    if (missedPoints == null) {
      return "not compared with the history";
    }
    int explained = missedPoints.points() - missedPoints.unexplained();
    return "missing metrics: %s (explained by gaps and resets: %s)"
        .formatted(missedPoints.points(), explained);
  }

  private List<String> verdict(Style style) {
    List<String> lines = new ArrayList<>();
    if (report.ok()) {
      lines.add(style.bold("All invariants hold."));
    } else {
      report.violations().forEach(violation -> lines.add(style.alarm("VIOLATED: " + violation)));
    }
    if (report.home() != null) {
      lines.add("The data and logs are in " + report.home() + ".");
    }
    return lines;
  }
}
