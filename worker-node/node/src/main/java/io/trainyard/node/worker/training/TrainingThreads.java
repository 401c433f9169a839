package io.trainyard.node.worker.training;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The threads on which a worker computes for a run, whatever the phase. The time of the whole
 * process would not do: heartbeats and clients use the processor even while a training hangs.
 */
final class TrainingThreads {
  static final String RUN = "run";

  /** Native libraries compute on the calling thread, too, so their own threads are not needed. */
  private static final Set<String> NAMES = Set.of(RUN, "compute", "chunk-fetch");

  private Map<Long, Long> nanosByThread = Map.of();
  private long nanos;

  /**
   * Their processor time so far, which never falls: a thread that has ended keeps what was counted
   * for it. Zero if the JVM cannot measure it.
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
