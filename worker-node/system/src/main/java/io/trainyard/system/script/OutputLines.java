package io.trainyard.system.script;

import io.trainyard.contract.script.ScriptLimits;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Turns the bytes of a terminal into lines of a log, without escape codes. Of what a progress bar
 * overwrites, it keeps one state in 30 s. For one thread.
 */
final class OutputLines {
  private static final long REDRAW_NANOS = Duration.ofSeconds(30).toNanos();
  private static final long FRAME_NANOS = Duration.ofSeconds(1).toNanos();
  private static final int MAX_HEIGHT = 200;

  private final byte[] line = new byte[4 * ScriptLimits.MAX_LINE_LENGTH];
  private final EscapeCodes codes = new EscapeCodes(this::obey);
  private final Consumer<String> log;
  private final LongSupplier nanos;
  private int length;
  private int stepsBack;
  private long loggedAt;
  private boolean returned;
  private boolean redrawn;

  /** Bars below each other move the cursor up, so their line breaks begin no new line. */
  private int rowsBelow;

  /** The last rows of a display that is redrawn as a whole, which its next frame may replace. */
  private final Deque<String> frame = new ArrayDeque<>();

  private int frameHeight;
  private long frameAt;
  private boolean climbing;

  OutputLines(Consumer<String> log, LongSupplier nanos) {
    this.log = log;
    this.nanos = nanos;
    this.loggedAt = nanos.getAsLong();
  }

  void add(byte[] bytes, int count) {
    for (int i = 0; i < count; i++) {
      if (!codes.take(bytes[i])) {
        switch (bytes[i]) {
          case '\n' -> breakLine();
          case '\r' -> returned = true;
          case '\b' -> stepsBack++;
          default -> add(bytes[i]);
        }
      }
    }
  }

  private void breakLine() {
    climbing = false;
    if (frameHeight > 0 && nanos.getAsLong() - frameAt > FRAME_NANOS) {
      frameHeight = 0;
    }
    end(rowsBelow > 0 && (redrawn || length == 0));
    rowsBelow = Math.max(0, rowsBelow - 1);
  }

  private void add(byte next) {
    if (returned) {
      end(true);
      redrawn = true;
    }
    while (stepsBack > 0 && length > 0) {
      boolean continuesCharacter = (line[--length] & 0xc0) == 0x80;
      stepsBack -= continuesCharacter ? 0 : 1;
    }
    stepsBack = 0;
    if (length < line.length) {
      line[length++] = next;
    }
  }

  /** The bars of tqdm move up without a number, and the frames of rich and others with one. */
  private void obey(char command, int number) {
    if (command == 'A' && number == 0) {
      end(true);
      rowsBelow++;
    } else if (command == 'A' || command == 'F') {
      beginFrame(Math.max(1, number));
    } else if (command == 'D') {
      stepsBack += Math.max(1, number);
    } else if (command == 'G' && number <= 1) {
      returned = true;
    }
  }

  private void beginFrame(int rowsUp) {
    for (int row = 0; row < rowsUp && !frame.isEmpty(); row++) {
      frame.removeLast();
    }
    end(true);
    frameHeight = Math.min(MAX_HEIGHT, (climbing ? frameHeight : 0) + rowsUp);
    frameAt = nanos.getAsLong();
    climbing = true;
  }

  void finish() {
    frameHeight = 0;
    end(length == 0);
    release();
  }

  private void end(boolean overwritten) {
    if (!overwritten) {
      frame.add(text());
      release();
    } else if (length > 0 && nanos.getAsLong() - loggedAt >= REDRAW_NANOS) {
      write(text());
    }
    length = 0;
    stepsBack = 0;
    returned = false;
    redrawn = false;
  }

  private String text() {
    return new String(line, 0, length, StandardCharsets.UTF_8);
  }

  private void release() {
    while (frame.size() > frameHeight) {
      write(frame.removeFirst());
    }
  }

  private void write(String text) {
    log.accept(text);
    loggedAt = nanos.getAsLong();
  }
}
