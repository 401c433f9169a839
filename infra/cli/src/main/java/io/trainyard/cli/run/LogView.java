package io.trainyard.cli.run;

import io.trainyard.cli.command.CommandContext;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.cli.text.TimeFormat;
import io.trainyard.client.stream.RunChange;
import io.trainyard.client.stream.StreamEvent;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.telemetry.LogLine;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Prints the events of a live stream as text or as JSON. For one thread. */
public final class LogView {
  private final TerminalOutput terminal;
  private final TimeFormat timeFormat;
  private final LiveFindings findings;
  private final boolean json;
  private boolean lost;

  LogView(CommandContext context, boolean json) {
    this.terminal = context.terminal();
    this.timeFormat = context.times();
    this.findings = new LiveFindings(context);
    this.json = json;
  }

  /**
   * Formats a log line.
   *
   * @param runId omitted if null
   */
  public static String line(TimeFormat timeFormat, LogLine line, @Nullable String runId) {
    return String.format(
        Locale.ROOT,
        "%s %-5s %-9s %s%s",
        timeFormat.time(line.at()),
        Words.printable(line.level()),
        Words.printable(line.nodeId()),
        runId == null ? "" : "[" + Words.printable(runId) + "] ",
        Words.safe(line.message().stripTrailing()));
  }

  void show(StreamEvent event) {
    if (json) {
      StreamEventJsonLines.of(event).ifPresent(terminal::printJson);
    } else if (event instanceof StreamEvent.Log log) {
      terminal.print(styled(log.line()));
    } else if (event instanceof StreamEvent.Change change) {
      terminal.print(change(change.change()));
    } else if (event instanceof StreamEvent.Point point) {
      findings.show(point.metric(), () -> {});
    } else if (event instanceof StreamEvent.Unknown unknown) {
      terminal.print(unknown.text());
    } else if (event instanceof StreamEvent.Gap) {
      terminal.notice("-- some lines are missing here --");
    } else if (event instanceof StreamEvent.Reset) {
      terminal.notice("-- the stream started again; some lines may be missing or repeated --");
    } else if (event instanceof StreamEvent.Disconnected broken && !lost) {
      lost = true;
      terminal.notice("-- connection lost (" + Words.safe(broken.why()) + "); reconnecting --");
    } else if (event instanceof StreamEvent.Connected && lost) {
      lost = false;
      terminal.notice("-- reconnected --");
    }
  }

  private String styled(LogLine line) {
    String text = line(timeFormat, line, line.runId());
    return switch (line.level()) {
      case "ERROR", "WARN" -> terminal.style().alarm(text);
      case "DEBUG" -> terminal.style().dim(text);
      default -> text;
    };
  }

  private String change(RunChange change) {
    return "run %s is %s%s"
        .formatted(
            Words.printable(change.runId()),
            RunText.state(change.state(), change.reason(), terminal.style()),
            RunText.restart(change));
  }
}
