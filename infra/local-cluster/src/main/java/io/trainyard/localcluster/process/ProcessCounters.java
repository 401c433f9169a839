package io.trainyard.localcluster.process;

import io.trainyard.system.file.ProcFiles;
import java.time.Duration;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * What a process has used since its start; null where the system does not tell.
 *
 * @param bytes read and written, from and to files and sockets
 */
public record ProcessCounters(@Nullable Long processorNanos, @Nullable Long bytes) {
  public static final ProcessCounters AT_START = new ProcessCounters(0L, 0L);

  public static ProcessCounters of(long pid) {
    OptionalLong bytes = ProcFiles.bytes(ProcFiles.ofProcess(pid, "io"), "rchar", "wchar");
    return new ProcessCounters(
        ProcessHandle.of(pid).flatMap(ProcessorTime::of).map(Duration::toNanos).orElse(null),
        bytes.isPresent() ? bytes.getAsLong() : null);
  }

  /** Returns the fraction of all cores that was used since an earlier reading. */
  public @Nullable Double processorSince(ProcessCounters before, double seconds) {
    Double nanos = rate(before.processorNanos, processorNanos, seconds);
    return nanos == null
        ? null
        : Math.min(1, nanos / 1e9 / Runtime.getRuntime().availableProcessors());
  }

  public @Nullable Double bytesPerSecondSince(ProcessCounters before, double seconds) {
    return rate(before.bytes, bytes, seconds);
  }

  private static @Nullable Double rate(@Nullable Long before, @Nullable Long now, double seconds) {
    return before == null || now == null ? null : (now - before) / seconds;
  }
}
