package io.trainyard.cli.dataset;

import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.cli.text.Table;
import io.trainyard.cli.text.TimeFormat;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ColumnPreview;
import io.trainyard.contract.dataset.StagedUpload;
import io.trainyard.contract.dataset.UploadPreview;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;

final class UploadPreviewText {
  private UploadPreviewText() {}

  /** The summary, all columns of a table, the first faults, and how to publish the upload. */
  static List<String> of(StagedUpload upload, Clock clock, TerminalOutput output) {
    UploadPreview preview = upload.preview();
    List<String> lines = new ArrayList<>();
    lines.add(Words.safe("upload   " + upload.id() + ", \"" + upload.name() + "\""));
    UploadSummaryText.of(preview)
        .forEach(line -> lines.addAll(output.wrap(line, UploadSummaryText.LABEL_WIDTH)));
    if (!preview.tableColumns().isEmpty()) {
      lines.add("");
      lines.addAll(output.fit(table(preview.tableColumns())).lines(output.style()));
    }
    if (preview.faults() > 0) {
      lines.add("");
      lines.addAll(faults("faults  ", preview));
    }
    lines.add("");
    lines.addAll(output.wrap(next(upload, clock), 0));
    return lines;
  }

  private static Table table(List<ColumnPreview> columns) {
    Table table = new Table("~COLUMN", "USE", "~VALUES", ">EMPTY", "~EXAMPLE");
    for (ColumnPreview column : columns) {
      table.row(
          column.name(),
          ColumnUseText.of(column),
          values(column),
          column.gaps() == 0 ? "" : QuantityFormat.count(column.gaps()),
          column.example());
    }
    return table;
  }

  private static String values(ColumnPreview column) {
    if (column.lowest() != null && column.highest() != null) {
      return column.lowest() + " to " + column.highest();
    }
    if (column.hasTexts()) {
      return "";
    }
    String more = column.distinct() > column.values().size() ? ", ..." : "";
    return String.join(", ", column.values()) + more;
  }

  /** The number of faulty items after the label, and a line for each kind of fault. */
  static List<String> faults(String label, UploadPreview preview) {
    List<String> lines = new ArrayList<>();
    if (preview.faults() > 0) {
      lines.add(label + " " + count(preview));
      preview.firstFaults().forEach(fault -> lines.add(Words.safe("         " + fault.words())));
    }
    return lines;
  }

  private static String count(UploadPreview preview) {
    String some =
        preview.faults() > preview.firstFaults().size()
            ? ", of which these are the first " + preview.firstFaults().size() + ":"
            : ":";
    return QuantityFormat.count(preview.faults()) + some;
  }

  private static String next(StagedUpload upload, Clock clock) {
    boolean faulty = upload.preview().faults() > 0;
    return ("Publish the upload %sbefore %s with `trainyard dataset publish %s%s`, or "
            + "discard it with `trainyard dataset discard %s`.")
        .formatted(
            faulty ? "without its faulty items " : "",
            new TimeFormat(clock).time(upload.expiresAt()),
            upload.id(),
            faulty ? " --yes" : "",
            upload.id());
  }
}
