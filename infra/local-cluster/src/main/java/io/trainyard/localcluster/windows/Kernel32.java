package io.trainyard.localcluster.windows;

import com.sun.jna.Function;
import com.sun.jna.Memory;
import com.sun.jna.Native;
import com.sun.jna.Pointer;
import com.sun.jna.WString;
import com.sun.jna.ptr.IntByReference;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.home.NativeFolder;
import io.trainyard.localcluster.install.SystemRequirements;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import org.slf4j.LoggerFactory;

/** Calls Windows through JNA. Ask {@link #isAvailable} first. Thread-safe. */
public final class Kernel32 {
  private static final boolean AVAILABLE = SystemRequirements.isWindows() && load();
  private static final int QUERY_LIMITED_INFORMATION = 0x1000;
  private static final int MEMORY_COUNTERS_BYTES = 72;
  private static final int WORKING_SET_OFFSET = 16;
  private static final int DRIVE_REMOTE = 4;
  private static final int ES_CONTINUOUS = 0x8000_0000;
  private static final int ES_SYSTEM_REQUIRED = 1;

  private Kernel32() {}

  /** Returns false on other systems, and where a policy forbids DLLs in the user's folders. */
  public static boolean isAvailable() {
    return AVAILABLE;
  }

  private static boolean load() {
    try {
      Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
      System.setProperty("jna.tmpdir", NativeFolder.insteadOf(temporary).toString());
      return Native.POINTER_SIZE == Long.BYTES;
    } catch (LinkageError | LocalClusterException e) {
      LoggerFactory.getLogger(Kernel32.class).warn("Windows cannot be called: {}", e.toString());
      return false;
    }
  }

  /** Returns the command line of this process, including the name of the program. */
  static String commandLine() {
    return pointer("GetCommandLineW").getWideString(0);
  }

  static List<String> words(String commandLine) {
    IntByReference count = new IntByReference();
    Pointer words =
        Function.getFunction("shell32", "CommandLineToArgvW")
            .invokePointer(new Object[] {new WString(commandLine), count});
    return List.of(words.getWideStringArray(0, count.getValue()));
  }

  /** Returns empty if the process has exited. */
  public static OptionalLong workingSetBytes(long pid) {
    Pointer process = pointer("OpenProcess", QUERY_LIMITED_INFORMATION, 0, (int) pid);
    if (process == null) {
      return OptionalLong.empty();
    }
    try (Memory counters = new Memory(MEMORY_COUNTERS_BYTES)) {
      return call("K32GetProcessMemoryInfo", process, counters, MEMORY_COUNTERS_BYTES) == 0
          ? OptionalLong.empty()
          : OptionalLong.of(counters.getLong(WORKING_SET_OFFSET));
    } finally {
      call("CloseHandle", process);
    }
  }

  /** Returns whether the letter of its drive stands for a folder of another computer. */
  public static boolean isOnRemoteDrive(Path absolute) {
    return call("GetDriveTypeW", new WString(String.valueOf(absolute.getRoot()))) == DRIVE_REMOTE;
  }

  /**
   * Keeps the computer, but not its display, awake until this thread says otherwise or ends.
   * Returns false if Windows refuses.
   */
  public static boolean requireSystem(boolean required) {
    return call("SetThreadExecutionState", ES_CONTINUOUS | (required ? ES_SYSTEM_REQUIRED : 0))
        != 0;
  }

  static int call(String function, Object... arguments) {
    return Function.getFunction("kernel32", function).invokeInt(arguments);
  }

  static Pointer pointer(String function, Object... arguments) {
    return Function.getFunction("kernel32", function).invokePointer(arguments);
  }
}
