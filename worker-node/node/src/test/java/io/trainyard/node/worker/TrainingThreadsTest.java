package io.trainyard.node.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.data.threads.ComputeThreads;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Phaser;
import org.junit.jupiter.api.Test;

class TrainingThreadsTest {
  private static final Duration WORK = Duration.ofMillis(100);

  @Test
  void countsTheTrainingThread() {
    CompletableFuture<Duration> counted =
        CompletableFuture.supplyAsync(
            () -> countedDuring(TrainingThreadsTest::compute),
            task -> new Thread(task, TrainingThreads.RUN).start());

    assertThat(counted.join()).isGreaterThanOrEqualTo(WORK);
  }

  @Test
  void countsTheThreadThatHelpsButNotAnyOtherCaller() {
    Phaser both = new Phaser(2);
    try (ComputeThreads threads = new ComputeThreads(2)) {
      Runnable work =
          () ->
              threads.forEach(
                  2,
                  piece -> {
                    both.arriveAndAwaitAdvance();
                    compute();
                  });

      assertThat(countedDuring(work)).isBetween(WORK, WORK.multipliedBy(2).minusMillis(1));
    }
  }

  private static Duration countedDuring(Runnable work) {
    Duration before = TrainingThreads.cpuTime();
    work.run();
    return TrainingThreads.cpuTime().minus(before);
  }

  private static void compute() {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    long end = threads.getCurrentThreadCpuTime() + WORK.toNanos();
    while (threads.getCurrentThreadCpuTime() < end) {
      Thread.onSpinWait();
    }
  }
}
