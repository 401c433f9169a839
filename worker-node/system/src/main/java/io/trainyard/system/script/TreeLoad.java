package io.trainyard.system.script;

import io.trainyard.contract.telemetry.Metric;
import io.trainyard.system.file.ProcFiles;
import io.trainyard.system.script.queue.Programs;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Measures what the processes of a script use together. For one thread. */
final class TreeLoad {
  private static final String SYSTEM = System.getProperty("os.name");
  private static final Pattern PS = Pattern.compile("(\\d+)[.,]\\d +(\\d+)");

  /** The name, the id, the session twice, and the memory in the user's format. */
  private static final Pattern TASK = Pattern.compile("(?m)^\".*\",\"(\\d+)\",\".*\",\".*\",(.*)");

  private Map<ProcessHandle, Long> used = Map.of();
  private long measuredAt = System.nanoTime();

  Metric.WorkerLoad of(List<ProcessHandle> processes) {
    List<String> ids = processes.stream().map(process -> "" + process.pid()).toList();
    if (SYSTEM.startsWith("Mac")) {
      // There, Java knows the processor time only of its own process.
      String ps = ask("/bin/ps", "-o", "%cpu=,rss=", "-p", String.join(",", ids));
      return load(sum(PS, ps, 1) / 100.0, sum(PS, ps, 2));
    }
    return load(
        cores(processes),
        SYSTEM.startsWith("Windows")
            ? kilobytes(ask("tasklist", "/FO", "CSV", "/NH"), ids)
            : processes.stream()
                .map(process -> ProcFiles.ofProcess(process.pid(), "status"))
                .mapToLong(status -> ProcFiles.bytes(status, "VmRSS").orElse(0) / 1024)
                .sum());
  }

  private double cores(List<ProcessHandle> processes) {
    Map<ProcessHandle, Long> now = new HashMap<>();
    processes.forEach(
        it -> it.info().totalCpuDuration().ifPresent(time -> now.put(it, time.toNanos())));
    long nanos =
        now.entrySet().stream()
            .mapToLong(it -> it.getValue() - used.getOrDefault(it.getKey(), 0L))
            .sum();
    long since = measuredAt;
    used = now;
    measuredAt = System.nanoTime();
    return (double) nanos / (measuredAt - since);
  }

  static long kilobytes(String tasks, List<String> ids) {
    return TASK.matcher(tasks)
        .results()
        .filter(task -> ids.contains(task.group(1)))
        .mapToLong(task -> Long.parseLong("0" + task.group(2).replaceAll("\\D", "")))
        .sum();
  }

  private static long sum(Pattern pattern, String text, int group) {
    return pattern.matcher(text).results().mapToLong(it -> Long.parseLong(it.group(group))).sum();
  }

  private static Metric.WorkerLoad load(double cores, long kilobytes) {
    double share = cores / Runtime.getRuntime().availableProcessors();
    return new Metric.WorkerLoad(Math.max(0, Math.min(1, share)), 1024 * kilobytes);
  }

  /** Without an answer, the load lacks that part, and the script goes on. */
  private static String ask(String... command) {
    try {
      return Programs.output(new ProcessBuilder(command), Duration.ofSeconds(1));
    } catch (IOException e) {
      return "";
    }
  }
}
