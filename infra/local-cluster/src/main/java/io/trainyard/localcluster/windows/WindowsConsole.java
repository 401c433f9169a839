package io.trainyard.localcluster.windows;

import com.sun.jna.Memory;
import com.sun.jna.Pointer;
import com.sun.jna.ptr.IntByReference;
import java.io.IOException;
import java.io.Writer;
import java.util.Arrays;
import java.util.Optional;

/** Writes any letter to a console of Windows, whatever its code page is, which stays as it is. */
public final class WindowsConsole extends Writer {
  public static final int OUTPUT = -11;
  public static final int ERROR = -12;
  private static final int ESCAPE_SEQUENCES = 0x1 | 0x4;
  private static final int SCREEN_INFO_BYTES = 22;

  private final Pointer handle;

  private WindowsConsole(Pointer handle) {
    this.handle = handle;
  }

  /** Returns empty on other systems, and if the stream goes to a file or pipe. */
  public static Optional<WindowsConsole> of(int stream) {
    if (!Kernel32.isAvailable()) {
      return Optional.empty();
    }
    return Optional.ofNullable(Kernel32.pointer("GetStdHandle", stream))
        .filter(handle -> Kernel32.call("GetConsoleMode", handle, new IntByReference()) != 0)
        .map(WindowsConsole::new);
  }

  /** Lets escape sequences colour and redraw lines. False in a legacy console. */
  public boolean enableEscapeSequences() {
    IntByReference mode = new IntByReference();
    return Kernel32.call("GetConsoleMode", handle, mode) != 0
        && Kernel32.call("SetConsoleMode", handle, mode.getValue() | ESCAPE_SEQUENCES) != 0;
  }

  /** Returns 0 if the console does not tell. */
  public int columns() {
    try (Memory info = new Memory(SCREEN_INFO_BYTES)) {
      return Kernel32.call("GetConsoleScreenBufferInfo", handle, info) == 0 ? 0 : info.getShort(0);
    }
  }

  @Override
  public void write(char[] text, int from, int length) throws IOException {
    IntByReference written = new IntByReference();
    for (int at = from, end = from + length; at < end; at += written.getValue()) {
      char[] rest = Arrays.copyOfRange(text, at, end);
      if (Kernel32.call("WriteConsoleW", handle, rest, rest.length, written, Pointer.NULL) == 0) {
        throw new IOException("the console is closed");
      }
    }
  }

  @Override
  public void flush() {}

  @Override
  public void close() {}
}
