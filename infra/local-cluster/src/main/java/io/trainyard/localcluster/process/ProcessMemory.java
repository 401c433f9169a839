package io.trainyard.localcluster.process;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.trainyard.localcluster.windows.Kernel32;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;

/** Measures the memory that a process uses. Thread-safe. */
public final class ProcessMemory {
  private ProcessMemory() {}

  /** Resident bytes. Empty if the system does not report them or the process has exited. */
  public static OptionalLong residentBytes(long pid) {
    if (Kernel32.isAvailable()) {
      return Kernel32.workingSetBytes(pid);
    }
    Path status = Path.of("/proc", Long.toString(pid), "status");
    try {
      return Files.readAllLines(status, US_ASCII).stream()
          .filter(line -> line.startsWith("VmRSS:"))
          .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) * 1024)
          .findFirst();
    } catch (IOException e) {
      return OptionalLong.empty();
    }
  }
}
