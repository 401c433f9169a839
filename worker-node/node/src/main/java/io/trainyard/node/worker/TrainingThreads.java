package io.trainyard.node.worker;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.Set;

/**
 * The threads on which a worker computes for a run, whatever the phase. The time of the whole
 * process would not do: heartbeats and clients use the processor even while a training hangs.
 */
final class TrainingThreads {
  static final String RUN = "run";

  /** Native libraries compute on the calling thread, too, so their own threads are not needed. */
  private static final Set<String> NAMES = Set.of(RUN, "compute", "chunk-fetch");

  private TrainingThreads() {}

  /** The processor time of those that are alive; zero if the JVM cannot measure it. */
  static Duration cpuTime() {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    if (!threads.isThreadCpuTimeSupported()) {
      return Duration.ZERO;
    }
    long nanos = 0;
    for (ThreadInfo thread : threads.getThreadInfo(threads.getAllThreadIds())) {
      if (thread != null && NAMES.contains(thread.getThreadName())) {
        nanos += Math.max(0, threads.getThreadCpuTime(thread.getThreadId()));
      }
    }
    return Duration.ofNanos(nanos);
  }
}
