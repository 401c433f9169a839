package io.trainyard.tools.soak;

import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.cli.text.Style;
import io.trainyard.cli.text.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

record SoakResourceText(SoakReport report) {

  List<String> lines(Style style) {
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
