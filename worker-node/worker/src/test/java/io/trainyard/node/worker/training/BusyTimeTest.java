package io.trainyard.node.worker.training;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.trainyard.data.threads.ComputeThreads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class BusyTimeTest {
  private static final long TENTH = Duration.ofMillis(100).toNanos();

  /** While this clock stands still, all that the thread sleeps makes its busy time fall. */
  private final AtomicLong clock = new AtomicLong();

  private final BusyTime busy = new BusyTime(clock::get);
  private final CompletableFuture<Void> end = new CompletableFuture<>();
  private final List<Thread> threads = new ArrayList<>();

  @AfterEach
  void endThreads() throws InterruptedException {
    end.complete(null);
    for (Thread thread : threads) {
      thread.join();
    }
  }

  @Test
  void aThreadThatSharesItsCoreWithBusyLoopsComputesAllTheTime() {
    AtomicLong turns = new AtomicLong();
    for (int i = 0; i < 2 * Runtime.getRuntime().availableProcessors(); i++) {
      start(new Thread(() -> spin(new AtomicLong())));
    }
    start(busy.watch(new Thread(() -> spin(turns))));
    await().until(() -> turns.get() > 0);
    long before = busy.nanos();

    long turnsBefore = turns.get();
    await().until(() -> turns.get() > turnsBefore + 1_000_000);
    clock.addAndGet(TENTH);

    assertThat(busy.nanos() - before).isEqualTo(TENTH);
  }

  @Test
  void aWaitCountsWhileItLasts() {
    start(busy.watch(new Thread(end::join)));
    long before = busy.nanos();

    await().untilAsserted(() -> assertThat(busy.nanos()).isLessThan(before - TENTH));
  }

  @Test
  void aWaitForTheOtherThreadsOfAStepIsComputing() {
    ComputeThreads two = new ComputeThreads(2);
    ComputeThreads earlier = two.install();
    try (two) {
      CompletableFuture<Void> stepEnd = new CompletableFuture<>();
      CompletableFuture<Void> stepped = new CompletableFuture<>();
      start(busy.watch(new Thread(() -> stepThenSpin(two, stepEnd, stepped))));
      await().until(() -> two.awaitedNanos() > 3 * TENTH);
      stepEnd.complete(null);
      stepped.join();

      assertThat(busy.nanos()).isGreaterThan(-TENTH);
    } finally {
      earlier.install();
    }
  }

  /** The piece of the pool's thread lasts until it is told to end. */
  private void stepThenSpin(
      ComputeThreads pool, CompletableFuture<Void> stepEnd, CompletableFuture<Void> stepped) {
    Thread caller = Thread.currentThread();
    CompletableFuture<Void> taken = new CompletableFuture<>();
    pool.forEach(
        2,
        piece -> {
          if (Thread.currentThread().equals(caller)) {
            while (!taken.isDone()) {
              Thread.onSpinWait();
            }
          } else {
            taken.complete(null);
            stepEnd.join();
          }
        });
    stepped.complete(null);
    spin(new AtomicLong());
  }

  private void spin(AtomicLong turns) {
    while (!end.isDone()) {
      turns.incrementAndGet();
    }
  }

  private void start(Thread thread) {
    threads.add(thread);
    thread.start();
  }
}
