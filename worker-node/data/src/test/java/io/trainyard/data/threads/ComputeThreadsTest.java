package io.trainyard.data.threads;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.system.thread.DaemonThreads;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ComputeThreadsTest {
  private final ComputeThreads threads = new ComputeThreads(4);

  @AfterEach
  void close() {
    threads.close();
  }

  /** Returns only when all who share the latch are at work together. */
  private static void meet(CountDownLatch all) {
    all.countDown();
    try {
      assertThat(all.await(30, SECONDS)).as("all threads at work").isTrue();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private static Optional<Integer> until(BooleanSupplier stopped) {
    while (!stopped.getAsBoolean()) {
      Thread.onSpinWait();
    }
    return Optional.empty();
  }

  @Test
  void allThreadsWorkTogetherEveryTime() {
    assertAllThreadsWorkTogether();
  }

  private void assertAllThreadsWorkTogether() {
    for (int i = 0; i < 200; i++) {
      CountDownLatch all = new CountDownLatch(4);
      threads.forEach(4, piece -> meet(all));
    }
  }

  @Test
  void nestedCallsDoEachPieceOnce() {
    AtomicIntegerArray done = new AtomicIntegerArray(40 * 50);

    threads.forEach(40, outer -> threads.forEach(50, i -> done.incrementAndGet(outer * 50 + i)));

    assertThat(IntStream.range(0, done.length()).map(done::get)).containsOnly(1);
  }

  @Test
  void resultsHaveTheOrderOfThePiecesAndFewRunAtOnce() throws IOException {
    AtomicInteger running = new AtomicInteger();
    CountDownLatch both = new CountDownLatch(2);

    Optional<List<Integer>> results =
        threads.map(
            500,
            2,
            () -> false,
            (index, stopped) -> {
              assertThat(running.incrementAndGet()).isLessThanOrEqualTo(2);
              meet(both);
              running.decrementAndGet();
              return Optional.of(index);
            });

    assertThat(results).contains(IntStream.range(0, 500).boxed().toList());
  }

  @Test
  void anErrorOnAnotherThreadStopsTheOtherPiecesAndReachesTheCaller() {
    Error error = new OutOfMemoryError("no room");
    Thread caller = Thread.currentThread();
    ComputeThreads.Task<Integer> task =
        (index, stopped) -> {
          if (!Thread.currentThread().equals(caller)) {
            throw error;
          }
          return until(stopped);
        };

    assertThatThrownBy(() -> threads.map(9, 9, () -> false, task)).isSameAs(error);
    assertAllThreadsWorkTogether();
  }

  @Test
  void theEarliestOfSeveralFailuresCounts() {
    CountDownLatch all = new CountDownLatch(4);
    ComputeThreads.Piece<Integer> piece =
        index -> {
          meet(all);
          throw new IOException("piece " + index);
        };

    assertThatThrownBy(() -> threads.map(4, piece))
        .isExactlyInstanceOf(IOException.class)
        .hasMessage("piece 0");
  }

  @Test
  void aWaitingCallerAsksTheStopSignalForTheOthers() throws IOException {
    Thread caller = Thread.currentThread();
    Set<Thread> asking = ConcurrentHashMap.newKeySet();
    CountDownLatch all = new CountDownLatch(4);

    Optional<List<Integer>> results =
        threads.map(
            4,
            4,
            () -> asking.add(Thread.currentThread()),
            (index, stopped) -> {
              meet(all);
              return Thread.currentThread().equals(caller) ? Optional.of(index) : until(stopped);
            });

    assertThat(results).isEmpty();
    assertThat(asking).containsExactly(caller);
  }

  @Test
  void aPieceThatHangsDoesNotLookLikeProgress() throws IOException {
    Thread caller = Thread.currentThread();
    CountDownLatch askedThrice = new CountDownLatch(3);
    CountDownLatch both = new CountDownLatch(2);
    BooleanSupplier counting =
        () -> {
          askedThrice.countDown();
          return false;
        };
    ComputeThreads.Task<Boolean> hanging =
        (index, stopped) -> {
          meet(both);
          return Optional.of(!Thread.currentThread().equals(caller) && opensSoon(askedThrice));
        };

    assertThat(threads.map(2, 2, counting, hanging)).contains(List.of(false, false));
  }

  private static boolean opensSoon(CountDownLatch latch) {
    try {
      return latch.await(300, MILLISECONDS);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void busyProcessesShareTheLimit(@TempDir Path folder) throws Exception {
    try (ComputeThreads first = ComputeThreads.sharing(4, folder.resolve("cores"));
        ComputeThreads second = ComputeThreads.sharing(4, folder.resolve("cores"))) {
      CountDownLatch all = new CountDownLatch(4);
      CompletableFuture<Void> end = new CompletableFuture<>();
      CompletableFuture<Void> work =
          CompletableFuture.runAsync(
              () ->
                  first.forEach(
                      4,
                      piece -> {
                        meet(all);
                        end.join();
                      }),
              DaemonThreads.perTask("test"));
      all.await();

      second.forEach(1, piece -> until(() -> second.allowed() == 2 && first.allowed() == 3));
      end.complete(null);
      work.get();
      second.forEach(1, piece -> until(() -> second.allowed() == 4));
    }
  }

  @Test
  void theEntryOfAKilledProcessExpires(@TempDir Path folder) throws IOException {
    try (UsageFile killed = UsageFile.open(folder.resolve("cores"));
        UsageFile other = UsageFile.open(folder.resolve("cores"))) {
      killed.publish(7, 10_000);

      assertThat(other.shareOf(7, 10_100)).isEqualTo(3);
      assertThat(other.shareOf(7, 11_000)).isEqualTo(7);
    }
  }
}
