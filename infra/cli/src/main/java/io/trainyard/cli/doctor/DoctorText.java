package io.trainyard.cli.doctor;

import io.trainyard.cli.text.LineWrapper;
import io.trainyard.cli.text.Style;
import io.trainyard.contract.codec.Words;
import io.trainyard.localcluster.doctor.CheckStatus;
import io.trainyard.localcluster.doctor.DoctorFinding;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Formats findings for people: a symbol, the name of the check, a sentence and the remedy.
 *
 * @param unicode whether the terminal can show more than ASCII
 * @param width number of columns at which sentences wrap
 */
record DoctorText(Style style, boolean unicode, int width) {
  private static final int INDENT = 16;
  private static final int NARROWEST = 30;

  List<String> lines(DoctorFinding finding) {
    String name = String.format("%-" + (INDENT - 4) + "s", finding.check());
    String line =
        "  " + mark(finding.status()) + " " + style.bold(name) + Words.safe(finding.found());
    List<String> lines =
        new ArrayList<>(new LineWrapper(Math.max(width, INDENT + NARROWEST), INDENT).wrap(line));
    @Nullable String remedy = finding.remedy();
    if (remedy != null) {
      String arrow = unicode ? "→ " : "> ";
      lines.add(" ".repeat(INDENT) + style.dim(arrow) + Words.safe(remedy));
    }
    return lines;
  }

  String end(DoctorReport report) {
    long failed = report.count(CheckStatus.FAILS);
    long warnings = report.count(CheckStatus.WARNING);
    if (failed > 0) {
      return style.alarm(failed == 1 ? "One check failed." : failed + " checks failed.")
          + " Follow the suggestions and run `trainyard doctor` again.";
    }
    if (report.checks().stream()
        .anyMatch(found ->
            found.check().equals(DoctorFinding.NATIVE_LIBRARIES)
                && found.status() != CheckStatus.OK)) {
      return "It is not known whether this computer can train. Run `trainyard doctor` again.";
    }
    String rest =
        warnings == 0
            ? ""
            : warnings == 1 ? ", with one warning" : ", with " + warnings + " warnings";
    return "Ready to train" + rest + ". Try `trainyard train cnn`.";
  }

  private String mark(CheckStatus status) {
    return switch (status) {
      case OK -> style.good(unicode ? "✓" : "+");
      case WARNING -> style.caution("!");
      case FAILS -> style.alarm(unicode ? "✗" : "X");
    };
  }
}
