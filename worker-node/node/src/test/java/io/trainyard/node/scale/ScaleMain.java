package io.trainyard.node.scale;

import com.sun.management.OperatingSystemMXBean;
import io.trainyard.node.run.RunRegistry;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Locale;

/**
 * Measures the master's real logic with simulated workers and a journal in memory. Arguments:
 * workers (1000), runs (100000). Prints one line for each result; times are CPU seconds. Does not
 * include Kafka and the network.
 */
public final class ScaleMain {
  private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(2);
  private static final int HEARTBEATS = 10;
  private static final double NANOS = 1e9;
  private static final double MEGA = 1e6;

  private ScaleMain() {}

  public static void main(String[] arguments) throws IOException {
    int workers = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 1_000;
    int runs = arguments.length > 1 ? Integer.parseInt(arguments[1]) : 100_000;
    ScaleCluster yard = new ScaleCluster();
    long empty = usedHeap();
    double submitting = cpuSeconds(() -> yard.submit(runs));
    print("submit", "%d runs in %.1f s: %.0f per second", runs, submitting, runs / submitting);
    yard.startWorkers(workers);
    double first = cpuSeconds(yard::sendHeartbeats);
    print(
        "first slots",
        "%d of %d workers have a run after %.2f s",
        yard.countRunning(),
        workers,
        first);
    measureSteadyLoad(yard, workers);
    double draining = cpuSeconds(() -> runAll(yard, runs));
    print(
        "dispatch", "%d runs finished in %.1f s: %.0f per second", runs, draining, runs / draining);
    printJournalSize(yard, runs);
    measureRestart(yard);
    yard.journal.dropRecords();
    print(
        "memory",
        "the registry of %d runs uses %.0f MB of heap",
        runs,
        (usedHeap() - empty) / MEGA);
  }

  /** Measures the share of a CPU core that the heartbeats of busy workers need. */
  private static void measureSteadyLoad(ScaleCluster yard, int workers) {
    long before = cpuNanos();
    for (int i = 0; i < HEARTBEATS; i++) {
      yard.advance(HEARTBEAT_INTERVAL);
      yard.sendHeartbeats();
    }
    double used = (cpuNanos() - before) / NANOS;
    double lived = HEARTBEATS * HEARTBEAT_INTERVAL.toSeconds();
    print(
        "steady",
        "%d busy workers, %.0f heartbeats per second: %.1f %% of a CPU core",
        workers,
        workers / (double) HEARTBEAT_INTERVAL.toSeconds(),
        100 * used / lived);
  }

  private static void runAll(ScaleCluster yard, int runs) {
    while (yard.countRunning() > 0) {
      yard.advance(HEARTBEAT_INTERVAL);
      yard.finishAll();
    }
    if (yard.countEnded() != runs) {
      throw new IllegalStateException(
          "only " + yard.countEnded() + " of " + runs + " runs have ended");
    }
  }

  private static void printJournalSize(ScaleCluster yard, int runs) {
    print(
        "journal",
        "%d records, %.1f MB: %.0f bytes per run",
        yard.journal.size(),
        yard.journal.bytes() / MEGA,
        yard.journal.bytes() / (double) runs);
  }

  private static void measureRestart(ScaleCluster yard) throws IOException {
    RunRegistry registry = yard.journal.registry();
    long begin = cpuNanos();
    RunRegistry anew = yard.journal.replay();
    print("restart", "the journal is replayed in %.1f s", (cpuNanos() - begin) / NANOS);
    if (!anew.equals(registry)) {
      throw new IllegalStateException("the replayed registry differs");
    }
  }

  private static double cpuSeconds(Runnable work) {
    long begin = cpuNanos();
    work.run();
    return (cpuNanos() - begin) / NANOS;
  }

  /** The CPU time of this process, including compiler and garbage collector. */
  private static long cpuNanos() {
    return ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
        .getProcessCpuTime();
  }

  private static long usedHeap() {
    System.gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
  }

  @SuppressWarnings("AnnotateFormatMethod")
  private static void print(String what, String sentence, Object... values) {
    System.out.printf(
        Locale.ROOT, "%-12s %s%n", what, String.format(Locale.ROOT, sentence, values));
  }
}
