package io.trainyard.node.worker.script;

import io.trainyard.system.file.ProcFiles;
import io.trainyard.system.thread.DaemonThreads;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Kills a script before Linux runs out of memory, which would freeze the computer. Thread-safe. */
final class MemoryWatch {
  static final String REASON =
      "The script was ended, because it would have exhausted the computer's memory.";

  private static final long MAX_RESERVE_BYTES = 1_024_000_000;

  private final Path memoryInfo;
  private volatile boolean killed;

  MemoryWatch(Path memoryInfo) {
    this.memoryInfo = memoryInfo;
  }

  boolean hasKilled() {
    return killed;
  }

  void watch(Process script) {
    if (Files.isReadable(memoryInfo)) {
      DaemonThreads.start("script-memory", () -> poll(script));
    }
  }

  private void poll(Process script) {
    try {
      while (!script.waitFor(100, TimeUnit.MILLISECONDS)) {
        check(script);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** A script with less than a tenth of the memory is not to blame. */
  void check(Process script) {
    long total = ProcFiles.bytes(memoryInfo, "MemTotal").orElse(0);
    long reserve = Math.min(total / 20, MAX_RESERVE_BYTES);
    if (ProcFiles.bytes(memoryInfo, "MemAvailable", "SwapFree").orElse(0) < reserve) {
      List<ProcessHandle> all =
          Stream.concat(Stream.of(script.toHandle()), script.descendants()).toList();
      Stream<Path> states = all.stream().map(it -> ProcFiles.ofProcess(it.pid(), "status"));
      if (states
              .mapToLong(it -> ProcFiles.bytes(it, "RssAnon", "RssShmem", "VmSwap").orElse(0))
              .sum()
          > total / 10) {
        killed = true;
        all.forEach(ProcessHandle::destroyForcibly);
      }
    }
  }
}
