package io.trainyard.node.worker.training;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Measures the CPU time of the threads on which a worker computes for a run. The time of the whole
 * process would not do, because heartbeats and clients use the processor even while a training
 * hangs.
 */
final class TrainingThreads {
  static final String RUN = "run";

  /**
   * Native libraries also compute on the calling thread, so their own threads need not be listed.
   */
  private static final Set<String> NAMES = Set.of(RUN, "compute", "chunk-fetch");

  private Map<Long, Long> nanosByThread = Map.of();
  private long nanos;

  /**
   * Returns the total so far, or zero if the JVM cannot measure it. The total never falls, even
   * when a thread ends.
   */
  synchronized Duration cpuTime() {
    Map<Long, Long> now = measure();
    for (Map.Entry<Long, Long> thread : now.entrySet()) {
      nanos += Math.max(0, thread.getValue() - nanosByThread.getOrDefault(thread.getKey(), 0L));
    }
    nanosByThread = now;
    return Duration.ofNanos(nanos);
  }

  private static Map<Long, Long> measure() {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    Map<Long, Long> alive = new HashMap<>();
    if (threads.isThreadCpuTimeSupported()) {
      for (ThreadInfo thread : threads.getThreadInfo(threads.getAllThreadIds())) {
        if (thread != null && NAMES.contains(thread.getThreadName())) {
          alive.put(thread.getThreadId(), threads.getThreadCpuTime(thread.getThreadId()));
        }
      }
    }
    return alive;
  }
}
