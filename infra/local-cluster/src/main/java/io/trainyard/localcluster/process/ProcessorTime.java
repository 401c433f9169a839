package io.trainyard.localcluster.process;

import io.trainyard.localcluster.install.SystemRequirements;
import io.trainyard.system.script.queue.Programs;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Measures the processor time that a process has used. Thread-safe. */
final class ProcessorTime {
  private static final Logger LOG = LoggerFactory.getLogger(ProcessorTime.class);

  /** On macOS, minutes grow without a limit and seconds have two decimals, as in 123:04.56. */
  private static final Pattern PS_TIME =
      Pattern.compile("(?:(\\d{1,6}):)?(\\d{1,9}):(\\d\\d)(?:[.,](\\d\\d))?");

  private ProcessorTime() {}

  /** Returns empty if the process has exited. On macOS, Java knows it only for its own process. */
  static Optional<Duration> of(ProcessHandle process) {
    return SystemRequirements.isMac(System.getProperty("os.name"))
        ? fromPs(process.pid())
        : process.info().totalCpuDuration();
  }

  static Optional<Duration> fromPs(long pid) {
    ProcessBuilder ps = new ProcessBuilder("/bin/ps", "-o", "time=", "-p", Long.toString(pid));
    try {
      return parse(Programs.output(ps, Duration.ofSeconds(10)));
    } catch (IOException e) {
      LOG.atDebug().setCause(e).log("ps does not tell the processor time");
      return Optional.empty();
    }
  }

  static Optional<Duration> parse(String text) {
    Matcher time = PS_TIME.matcher(text.strip());
    if (!time.matches()) {
      return Optional.empty();
    }
    return Optional.of(
        Duration.ofHours(number(time, 1))
            .plusMinutes(number(time, 2))
            .plusSeconds(number(time, 3))
            .plusMillis(10 * number(time, 4)));
  }

  private static long number(Matcher time, int group) {
    return Long.parseLong(Objects.requireNonNullElse(time.group(group), "0"));
  }
}
