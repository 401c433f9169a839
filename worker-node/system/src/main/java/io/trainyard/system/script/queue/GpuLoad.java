package io.trainyard.system.script.queue;

import io.trainyard.system.thread.DaemonThreads;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Measures the use and the memory of a script's GPUs until it is closed. It has a thread of its
 * own, because nvidia-smi can take seconds.
 */
public final class GpuLoad implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final double MEGABYTES_IN_MEBIBYTE = 1.048576;

  private final CountDownLatch closed = new CountDownLatch(1);
  private final Consumer<Map<String, Double>> metrics;
  private final Consumer<String> notices;

  public GpuLoad(Consumer<Map<String, Double>> metrics, Consumer<String> notices) {
    this.metrics = metrics;
    this.notices = notices;
  }

  /**
   * Does nothing without nvidia-smi.
   *
   * @param gpus nvidia-smi's indexes of the script's GPUs, in the order in which it counts them
   */
  public void start(Map<String, String> environment, Supplier<List<String>> gpus, Duration pause) {
    Programs.find("nvidia-smi", environment)
        .ifPresent(smi -> DaemonThreads.start("gpu-load", () -> measure(smi, gpus, pause)));
  }

  private void measure(Path smi, Supplier<List<String>> gpus, Duration pause) {
    try {
      List<String> ids = gpus.get();
      while (!ids.isEmpty() && !closed.await(pause.toMillis(), TimeUnit.MILLISECONDS)) {
        measureOnce(smi, ids);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void measureOnce(Path smi, List<String> ids) {
    ProcessBuilder query =
        new ProcessBuilder(
            smi.toString(),
            "--query-gpu=index,utilization.gpu,memory.used",
            "--format=csv,noheader,nounits");
    try {
      report(parse(Programs.output(query, TIMEOUT), ids));
    } catch (IOException e) {
      notices.accept("The load of the GPUs has gaps: " + e.getMessage());
    }
  }

  private synchronized void report(Map<String, Double> values) {
    if (closed.getCount() > 0 && !values.isEmpty()) {
      metrics.accept(values);
    }
  }

  /** Returns percent and megabytes. A card says "[N/A]" for what it cannot measure. */
  static Map<String, Double> parse(String csv, List<String> ids) {
    Map<String, Double> values = new LinkedHashMap<>();
    for (String line : csv.lines().toList()) {
      List<String> cells = List.of(line.strip().split(", *", -1));
      int number = ids.indexOf(cells.getFirst());
      if (number >= 0 && cells.size() == 3) {
        put(values, "auto/gpu" + number + "/use", cells.get(1), 1);
        put(values, "auto/gpu" + number + "/memory", cells.get(2), MEGABYTES_IN_MEBIBYTE);
      }
    }
    return values;
  }

  private static void put(Map<String, Double> values, String name, String cell, double factor) {
    if (cell.matches("\\d{1,9}")) {
      values.put(name, Math.rint(factor * Integer.parseInt(cell)));
    }
  }

  @Override
  public synchronized void close() {
    closed.countDown();
  }
}
