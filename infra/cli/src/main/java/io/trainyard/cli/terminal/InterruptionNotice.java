package io.trainyard.cli.terminal;

import java.util.List;
import java.util.stream.Stream;

/**
 * Tells the user that a run or search continues when Ctrl+C stops this program; the JVM exits with
 * 130. Thread-safe.
 */
public final class InterruptionNotice implements AutoCloseable {
  private final TerminalOutput terminal;
  private final boolean barOnTerminal;
  private final ShutdownHook hook = new ShutdownHook("interruption", this::printNotice);
  private volatile List<String> lines;

  /**
   * Installs the notice.
   *
   * @param what is submitted, such as {@code run}
   */
  public InterruptionNotice(TerminalOutput terminal, boolean barOnTerminal, String what) {
    this.terminal = terminal;
    this.barOnTerminal = barOnTerminal;
    this.lines = List.of("Interrupted before a " + what + " was submitted.");
    hook.install();
  }

  /**
   * Changes the notice after the submission.
   *
   * @param continues a sentence that says so
   * @param hints how to follow and cancel it
   */
  public void submitted(String continues, List<String> hints) {
    lines = Stream.concat(Stream.of(continues), hints.stream()).toList();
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
    lines.forEach(terminal::notice);
  }
}
