package io.trainyard.cli.terminal;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/**
 * Tells the user that a run or search continues when Ctrl+C stops this program; the JVM exits with
 * 130. Thread-safe.
 */
public final class InterruptionNotice implements AutoCloseable {
  private final TerminalOutput terminal;
  private final boolean barOnTerminal;
  private final AtomicReference<List<String>> lines;
  private final ShutdownHook hook;

  private InterruptionNotice(
      TerminalOutput terminal, boolean barOnTerminal, String beforeSubmission) {
    this.terminal = terminal;
    this.barOnTerminal = barOnTerminal;
    this.lines = new AtomicReference<>(List.of(beforeSubmission));
    this.hook = new ShutdownHook("interruption", this::printNotice);
  }

  /**
   * Installs the notice.
   *
   * @param what is submitted, such as {@code run}
   */
  public static InterruptionNotice install(
      TerminalOutput terminal, boolean barOnTerminal, String what) {
    InterruptionNotice notice =
        new InterruptionNotice(
            terminal, barOnTerminal, "Interrupted before a " + what + " was submitted.");
    notice.hook.install();
    return notice;
  }

  /**
   * Changes the notice after the submission.
   *
   * @param continues a sentence that says so
   * @param hints how to follow and cancel it
   */
  public void submitted(String continues, List<String> hints) {
    lines.set(Stream.concat(Stream.of(continues), hints.stream()).toList());
  }

  /** Removes the notice, because nothing is followed any more. */
  @Override
  public void close() {
    hook.close();
  }

  private void printNotice() {
    if (barOnTerminal) {
      terminal.print("");
    }
    // The progress bar must not overwrite the notice.
    terminal.close();
    Objects.requireNonNull(lines.get()).forEach(terminal::notice);
  }
}
