package io.trainyard.contract.internal.script;

import io.trainyard.contract.run.RunState;
import io.trainyard.contract.script.ScriptEnd;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds out why a script has ended. Thread-safe. */
final class ExitReason {
  private static final Pattern RANK = Pattern.compile("^\\[rank\\d+]: ?");
  private static final int INTERRUPTED_ON_WINDOWS = 0xC000013A;

  private @Nullable ScriptEnd told;
  private @Nullable String exception;
  private String last = "";
  private boolean inTraceback;
  private boolean ignored;

  /** Keeps the end that {@code trainyard.init} reports. */
  synchronized void told(ScriptEnd end) {
    told = end;
  }

  synchronized void errorLine(String printed) {
    String line = printed.startsWith("[") ? RANK.matcher(printed).replaceFirst("") : printed;
    if (line.startsWith("  File \"")) {
      inTraceback = true;
    } else if (line.startsWith("Exception ignored")) {
      ignored = true;
    } else if (!line.isBlank() && !line.startsWith(" ")) {
      // After the traceback of a rank, torchrun prints one of its own.
      if (inTraceback && !ignored && !line.contains("ChildFailedError")) {
        exception = line;
      }
      ignored &= !inTraceback;
      inTraceback = false;
      last = line;
    }
  }

  synchronized ScriptEnd of(int code) {
    if (code == 0) {
      return new ScriptEnd(RunState.SUCCEEDED, null, code);
    } else if (code == 130 || code == INTERRUPTED_ON_WINDOWS) {
      return new ScriptEnd(RunState.CANCELLED, null, code);
    } else if (told != null && told.state() != RunState.SUCCEEDED) {
      return new ScriptEnd(told.state(), told.reason(), code);
    }
    return new ScriptEnd(RunState.FAILED, reason(code), code);
  }

  private @Nullable String reason(int code) {
    return switch (code) {
      case 137 -> "The script was killed (signal 9), perhaps because the memory was full.";
      case 139 -> "The script crashed with a segmentation fault (signal 11).";
      case 143 -> "The script was terminated (signal 15).";
      default ->
          code == 1 && exception != null
              ? exception
              : last.isEmpty() ? null : "Exit code " + code + ", after: " + last;
    };
  }
}
