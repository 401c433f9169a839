package io.trainyard.cli.cluster;

import io.trainyard.cli.text.Style;
import io.trainyard.cli.text.Table;
import io.trainyard.contract.cluster.AuditReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

public record AuditText(AuditReport report) {

  public List<String> lines(Style style) {
    List<String> lines = new ArrayList<>();
    lines.add(
        report.ok()
            ? "The audit found no violations."
            : style.alarm("The audit found violations: " + report.violations().size() + "."));
    lines.add(
        String.format(
            Locale.ROOT,
            "Replayed the journal in %.1f s (events: %d, runs: %d). Verified checkpoints: %d,"
                + " models: %d.",
            report.seconds(),
            report.events(),
            report.runs(),
            report.checkpointsVerified(),
            report.modelsVerified()));
    if (report.underReplicated() > 0) {
      lines.add(
          "Blobs and datasets that lack a copy: "
              + report.underReplicated()
              + ". The cluster makes the copies soon.");
    }
    if (report.unnamed() > 0) {
      lines.add("Blobs that nothing names: " + report.unnamed() + ". See `trainyard prune`.");
    }
    lines.addAll(violations(style));
    lines.addAll(waiting(style));
    return lines;
  }

  private List<String> violations(Style style) {
    if (report.ok()) {
      return List.of();
    }
    Table table = new Table("INVARIANT", "RUN", "VIOLATION");
    report.violations().forEach(v -> table.row(v.invariant(), v.runId(), v.what()));
    return table.lines(style);
  }

  private List<String> waiting(Style style) {
    if (report.waiting().isEmpty()) {
      return List.of();
    }
    Table table = new Table("WAITING RUN", "STATE", ">MINUTES", "REASON");
    report
        .waiting()
        .forEach(w -> table.row(w.runId(), w.state().name(), "" + w.minutes(), w.reason()));
    return table.lines(style);
  }
}
