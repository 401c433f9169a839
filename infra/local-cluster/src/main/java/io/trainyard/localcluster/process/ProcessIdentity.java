package io.trainyard.localcluster.process;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Identifies a process, even if another process gets the same process id later.
 *
 * @param started when it started, as the system describes it; equal texts mean the same process
 */
public record ProcessIdentity(long pid, String started) {
  private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");
  private static final int START_TIME_FIELD = 19;

  public static Optional<ProcessIdentity> of(long pid) {
    return ProcessHandle.of(pid)
        .flatMap(ProcessIdentity::startOf)
        .map(started -> new ProcessIdentity(pid, started));
  }

  public Optional<ProcessHandle> findAlive() {
    return ProcessHandle.of(pid)
        .filter(ProcessHandle::isAlive)
        .filter(handle -> startOf(handle).filter(started::equals).isPresent());
  }

  /** Linux reports ticks since boot, which do not depend on the clock. */
  private static Optional<String> startOf(ProcessHandle handle) {
    Path stat = Path.of("/proc", Long.toString(handle.pid()), "stat");
    if (!Files.exists(BOOT_ID)) {
      return handle.info().startInstant().map(Object::toString);
    }
    try {
      String text = Files.readString(stat, US_ASCII);
      String[] afterName = text.substring(text.lastIndexOf(')') + 2).split(" ", -1);
      return Optional.of(
          Files.readString(BOOT_ID, US_ASCII).strip() + ":" + afterName[START_TIME_FIELD]);
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
