package io.trainyard.tools.soak;

import io.trainyard.cli.cluster.AuditText;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.cli.text.Style;
import io.trainyard.cli.text.Table;
import io.trainyard.tools.soak.SoakReport.DiskUse;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Formats a soak report for people. */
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
    lines.addAll(resources(style));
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

  private List<String> resources(Style style) {
    List<String> lines = new ArrayList<>();
    for (Table table :
        List.of(
            processes(),
            memoryKinds(),
            sizes("TOPIC", report.topics()),
            sizes("DISK", report.diskParts()))) {
      if (!table.isEmpty()) {
        lines.addAll(table.lines(style));
      }
    }
    report.disk().forEach(disk -> lines.add(disk(disk)));
    return lines;
  }

  private Table processes() {
    Table table =
        new Table(
            "SERVICE",
            ">MINUTES",
            ">MB EARLY",
            ">MB LATE",
            ">MB LATE CHANGE",
            ">FILES EARLY",
            ">FILES LATE");
    for (ResourceUse use : report.processes()) {
      table.row(
          use.service(),
          Long.toString(Math.round(use.minutes())),
          megabytes(use.earlyMemory()),
          megabytes(use.lateMemory()),
          megabytes(use.lateMemoryChange()),
          Long.toString(use.earlyOpenFiles()),
          Long.toString(use.lateOpenFiles()));
    }
    return table;
  }

  private Table memoryKinds() {
    Table table = new Table("MB EARLY, LATE", ">JAVA HEAP", ">OTHER ANONYMOUS", ">MAPPED FILES");
    for (ResourceUse use : report.processes()) {
      table.row(
          use.service(),
          megabytes(use.heapMemory()),
          megabytes(use.otherAnonymousMemory()),
          megabytes(use.mappedFileMemory()));
    }
    return table;
  }

  private static Table sizes(String title, List<StoredSize> sizes) {
    Table table = new Table(title, ">MB EARLY", ">MB LATE", ">MB LATE CHANGE", ">MB MAX");
    for (StoredSize size : sizes) {
      table.row(
          size.name(),
          tenths(size.earlyBytes()),
          tenths(size.lateBytes()),
          tenths(size.lateChangeBytes()),
          tenths(size.maxBytes()));
    }
    return table;
  }

  private static String disk(DiskUse disk) {
    return "Data after %s and %s: %s MB"
        .formatted(
            QuantityFormat.count(Math.round(disk.minute()), "minute"),
            QuantityFormat.count(disk.runs(), "run"),
            megabytes(disk.bytes()));
  }

  private static String megabytes(EarlyAndLate bytes) {
    return megabytes(bytes.early()) + ", " + megabytes(bytes.late());
  }

  private static String megabytes(long bytes) {
    return Long.toString(Math.round(bytes / 1e6));
  }

  private static String tenths(long bytes) {
    return String.format(Locale.ROOT, "%.1f", Math.round(bytes / 1e5) / 10.0);
  }
}
