package io.trainyard.system.script;

import io.trainyard.contract.script.ScriptLimits;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/**
 * Turns the bytes of a terminal into lines of a log. Of what a progress bar overwrites, it keeps
 * one state in 30 s. For one thread.
 */
final class OutputLines {
  private static final long REDRAW_NANOS = Duration.ofSeconds(30).toNanos();
  private static final Pattern ESCAPE = Pattern.compile("\\e\\[[0-?]*[ -/]*[@-~]");

  private final byte[] line = new byte[4 * ScriptLimits.MAX_LINE_LENGTH];
  private final Consumer<String> log;
  private final LongSupplier nanos;
  private int length;
  private long loggedAt;
  private boolean returned;
  private boolean redrawn;

  /** Bars below each other move the cursor up, so their line breaks begin no new line. */
  private int rowsBelow;

  OutputLines(Consumer<String> log, LongSupplier nanos) {
    this.log = log;
    this.nanos = nanos;
    this.loggedAt = nanos.getAsLong();
  }

  void add(byte[] bytes, int count) {
    for (int i = 0; i < count; i++) {
      if (bytes[i] == '\n') {
        end(rowsBelow > 0 && (redrawn || length == 0));
        rowsBelow = Math.max(0, rowsBelow - 1);
      } else if (bytes[i] == '\r') {
        returned = true;
      } else {
        add(bytes[i]);
      }
    }
  }

  private void add(byte next) {
    if (returned) {
      end(true);
      redrawn = true;
    }
    if (next == 'A' && length >= 2 && line[length - 1] == '[' && line[length - 2] == 0x1b) {
      length -= 2;
      end(true);
      rowsBelow++;
    } else if (length < line.length) {
      line[length++] = next;
    }
  }

  void finish() {
    end(length == 0);
  }

  private void end(boolean overwritten) {
    if (!overwritten || (length > 0 && nanos.getAsLong() - loggedAt >= REDRAW_NANOS)) {
      String text = new String(line, 0, length, StandardCharsets.UTF_8);
      log.accept(text.indexOf(0x1b) < 0 ? text : ESCAPE.matcher(text).replaceAll(""));
      loggedAt = nanos.getAsLong();
    }
    length = 0;
    returned = false;
    redrawn = false;
  }
}
