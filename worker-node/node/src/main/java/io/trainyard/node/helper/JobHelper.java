package io.trainyard.node.helper;

import io.trainyard.store.NamedThreads;
import io.trainyard.store.cache.ExchangeException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Does the posted jobs of another worker's attempt that nobody has claimed. Other threads claim and
 * fetch them, on a slow link while the jobs before still run.
 */
public final class JobHelper implements PostedJobRunner {

  private final JobBoard board;
  private final @Nullable Integer workers;
  private final Supplier<SharedJobs> loader;
  private final LongSupplier nanoTime;

  /** The owner may post a job again before it has seen the result. */
  private final Set<String> finished = ConcurrentHashMap.newKeySet();

  private final Set<String> claimed = ConcurrentHashMap.newKeySet();

  /** The names are empty if no job is free. The time went into claiming and fetching them. */
  private record Taken(List<String> names, long nanos) {}

  /**
   * @param workers how many workers the run may use; null for all
   * @param loader called only when there is something to do
   */
  public JobHelper(
      JobBoard board,
      @Nullable Integer workers,
      Supplier<SharedJobs> loader,
      LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.board = board;
    this.workers = workers;
    this.loader = loader;
  }

  @Override
  public boolean runPostedJobs(BooleanSupplier stopped) {
    if (finished.containsAll(board.posted()) || !hasPlace()) {
      return false;
    }
    try (SharedJobs jobs = loader.get();
        Shift shift = new Shift(jobs, stopped)) {
      shift.work();
    } catch (ExchangeException e) {
      // A release would wait for Redis once more.
      throw e;
    } catch (RuntimeException e) {
      claimed.forEach(board::unclaim);
      throw e;
    } finally {
      claimed.clear();
    }
    return true;
  }

  private boolean hasPlace() {
    return workers == null || board.claimHelperSlot(workers - 1);
  }

  /** The work until the board is empty. */
  private final class Shift implements AutoCloseable {
    private final SharedJobs jobs;
    private final BooleanSupplier stopped;
    private final ExecutorService link =
        Executors.newFixedThreadPool(2, task -> NamedThreads.daemon("job-fetch", task));
    private Future<?> renewal = CompletableFuture.completedFuture(null);
    private long renewed = nanoTime.getAsLong();

    Shift(SharedJobs jobs, BooleanSupplier stopped) {
      this.jobs = jobs;
      this.stopped = stopped;
    }

    void work() {
      jobs.prepare(this::step);
      long runNanos = Long.MAX_VALUE;
      long slowTake = 0;
      Optional<Taken> taken = await(takeLater());
      while (taken.isPresent()) {
        step();
        List<String> names = taken.get().names();
        // Only some jobs need a new chunk, so a quick fetch says little about the next one.
        slowTake = Math.max(taken.get().nanos(), slowTake * 3 / 4);
        // A job that is claimed ahead is lost to idle workers, so the link must make it worth that.
        Future<Optional<Taken>> ahead = slowTake > runNanos / 10 ? takeLater() : null;
        if (!names.isEmpty()) {
          runNanos = run(names);
        }
        taken = await(ahead == null ? takeLater() : ahead);
      }
    }

    private long run(List<String> names) {
      long from = nanoTime.getAsLong();
      jobs.run(names, this::step);
      finished.addAll(names);
      names.forEach(claimed::remove);
      return nanoTime.getAsLong() - from;
    }

    private Future<Optional<Taken>> takeLater() {
      int most = jobs.parallelism();
      return link.submit(() -> take(most));
    }

    /** Empty if nothing is posted any more. */
    private Optional<Taken> take(int most) {
      long from = nanoTime.getAsLong();
      List<String> posted = board.posted();
      if (posted.isEmpty()) {
        return Optional.empty();
      }
      List<String> names =
          hasPlace() ? posted.stream().filter(this::claim).limit(most).toList() : List.of();
      if (names.isEmpty()) {
        board.awaitChange();
      } else {
        jobs.prefetch(names);
      }
      return Optional.of(new Taken(names, nanoTime.getAsLong() - from));
    }

    private boolean claim(String job) {
      if (claimed.contains(job)
          || finished.contains(job)
          || !jobs.contains(job)
          || !board.claim(job)) {
        return false;
      }
      boolean open = jobs.doneBy(job).isEmpty();
      (open ? claimed : finished).add(job);
      return open;
    }

    private void step() {
      if (stopped.getAsBoolean()) {
        throw new HelpStoppedException();
      }
      if (renewal.isDone() && nanoTime.getAsLong() - renewed >= board.renewalNanos()) {
        renewed = nanoTime.getAsLong();
        var unused = await(renewal);
        renewal =
            link.submit(
                () -> {
                  claimed.forEach(board::claim);
                  return hasPlace();
                });
      }
    }

    private <T> T await(Future<T> request) {
      while (true) {
        try {
          return request.get(100, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
          step();
        } catch (ExecutionException e) {
          throw e.getCause() instanceof RuntimeException cause
              ? cause
              : new IllegalStateException(e);
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
          throw new HelpStoppedException();
        }
      }
    }

    @Override
    public void close() {
      link.shutdownNow();
    }
  }
}
