package io.trainyard.node.worker.training;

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

  private final TrainingThreads training = new TrainingThreads();

  @Test
  void countsTheTrainingThread() {
    CompletableFuture<Duration> counted =
        CompletableFuture.supplyAsync(
            () -> countedDuring(TrainingThreadsTest::compute),
            task -> new Thread(task, TrainingThreads.RUN).start());

    assertThat(counted.join()).isGreaterThanOrEqualTo(WORK);
  }

  @Test
  void keepsTheTimeOfAThreadThatHasEnded() throws InterruptedException {
    Duration before = training.cpuTime();
    Thread run = new Thread(() -> countedDuring(TrainingThreadsTest::compute), TrainingThreads.RUN);
    run.start();
    run.join();

    assertThat(training.cpuTime().minus(before)).isGreaterThanOrEqualTo(WORK);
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

  private Duration countedDuring(Runnable work) {
    Duration before = training.cpuTime();
    work.run();
    return training.cpuTime().minus(before);
  }

  private static void compute() {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    long end = threads.getCurrentThreadCpuTime() + WORK.toNanos();
    while (threads.getCurrentThreadCpuTime() < end) {
      Thread.onSpinWait();
    }
  }
}
