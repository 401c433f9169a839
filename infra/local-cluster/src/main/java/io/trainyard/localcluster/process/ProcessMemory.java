package io.trainyard.localcluster.process;

import io.trainyard.localcluster.windows.Kernel32;
import io.trainyard.system.file.ProcFiles;
import java.util.OptionalLong;

/** Measures the memory that a process uses. Thread-safe. */
public final class ProcessMemory {
  private ProcessMemory() {}

  /** Resident bytes. Empty if the system does not report them or the process has exited. */
  public static OptionalLong residentBytes(long pid) {
    if (Kernel32.isAvailable()) {
      return Kernel32.workingSetBytes(pid);
    }
    return ProcFiles.bytes(ProcFiles.ofProcess(pid, "status"), "VmRSS");
  }
}
