package io.trainyard.cli.terminal;

import io.trainyard.cli.text.QuantityFormat;
import io.trainyard.client.TransferProgress;
import java.util.concurrent.atomic.AtomicLong;

/** Shows the progress of an upload or download on a terminal. Thread-safe. */
public final class TransferProgressLine implements TransferProgress, AutoCloseable {
  private static final long STEP = 1_000_000;
  private static final int BAR = 24;

  private final TerminalOutput terminal;
  private final boolean shown;
  private final String activity;
  private final String finalText;
  private final AtomicLong step = new AtomicLong(-1);

  /**
   * @param activity such as {@code Uploading}
   * @param finalText shown when the transfer is complete
   */
  public TransferProgressLine(
      TerminalOutput terminal, boolean wanted, String activity, String finalText) {
    this.terminal = terminal;
    this.shown = wanted && terminal.interactive();
    this.activity = activity;
    this.finalText = finalText;
  }

  @Override
  public void moved(long done, long total) {
    if (!shown || (step.getAndSet(done / STEP) == done / STEP && done != total)) {
      return;
    }
    terminal.redraw(total < 0 ? activity + " " + QuantityFormat.bytes(done) : known(done, total));
  }

  /** Shows why nothing moves, until something does. */
  public void paused(String why) {
    if (shown) {
      step.set(-1);
      terminal.redraw(activity + ": " + why);
    }
  }

  private String known(long done, long total) {
    if (done >= total) {
      return finalText;
    }
    int filled = (int) (BAR * done / total);
    return "%s [%s%s] %s %%, %s of %s"
        .formatted(
            activity,
            "#".repeat(filled),
            ".".repeat(BAR - filled),
            100 * done / total,
            QuantityFormat.bytes(done),
            QuantityFormat.bytes(total));
  }

  @Override
  public void close() {
    if (shown) {
      terminal.redraw("");
    }
  }
}
