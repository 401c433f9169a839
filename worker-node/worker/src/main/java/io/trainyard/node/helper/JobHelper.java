package io.trainyard.node.helper;

import io.trainyard.node.jobs.SharedJobs;
import io.trainyard.store.cache.ExchangeException;
import io.trainyard.system.thread.DaemonThreads;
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
 * The helper's side of a {@link JobBoard}: it claims and runs posted jobs. Background threads claim
 * the jobs and fetch their input. On a slow link, they do so while the previous jobs still run.
 * {@link JobOwner} is the owner's side.
 */
public final class JobHelper implements PostedJobRunner {

  private final JobBoard board;
  private final @Nullable Integer maxWorkers;
  private final Supplier<SharedJobs> loader;
  private final LongSupplier nanoTime;

  /**
   * Finished jobs are remembered, because the owner may post a job again before it has seen the
   * result.
   */
  private final Set<String> finished = ConcurrentHashMap.newKeySet();

  private final Set<String> claimed = ConcurrentHashMap.newKeySet();

  /**
   * The jobs of one claim.
   *
   * @param names is empty if all posted jobs are taken
   * @param nanos how long it took to claim them and fetch their input
   */
  private record ClaimedJobs(List<String> names, long nanos) {}

  /**
   * @param maxWorkers how many workers the run may use, including its owner; null for no limit
   * @param loader is called only when there is a job to do
   */
  public JobHelper(
      JobBoard board,
      @Nullable Integer maxWorkers,
      Supplier<SharedJobs> loader,
      LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.board = board;
    this.maxWorkers = maxWorkers;
    this.loader = loader;
  }

  @Override
  public boolean runPostedJobs(BooleanSupplier stopped) {
    if (finished.containsAll(board.posted()) || !hasHelperSlot()) {
      return false;
    }
    try (SharedJobs jobs = loader.get();
        WorkLoop loop = new WorkLoop(jobs, stopped)) {
      loop.work();
    } catch (ExchangeException e) {
      // Giving up the claims would wait for Redis again, so they are left to expire.
      throw e;
    } catch (RuntimeException e) {
      claimed.forEach(board::unclaim);
      throw e;
    } finally {
      claimed.clear();
    }
    return true;
  }

  private boolean hasHelperSlot() {
    return maxWorkers == null || board.claimHelperSlot(maxWorkers - 1);
  }

  /** Claims and runs jobs until the board is empty. */
  private final class WorkLoop implements AutoCloseable {
    private final SharedJobs jobs;
    private final BooleanSupplier stopped;
    private final ExecutorService fetcher =
        Executors.newFixedThreadPool(2, DaemonThreads.named("job-fetch"));
    private Future<?> renewal = CompletableFuture.completedFuture(null);
    private long renewedAt = nanoTime.getAsLong();

    WorkLoop(SharedJobs jobs, BooleanSupplier stopped) {
      this.jobs = jobs;
      this.stopped = stopped;
    }

    void work() {
      jobs.prepare(this::keepAlive);
      long runNanos = Long.MAX_VALUE;
      long fetchNanos = 0;
      Optional<ClaimedJobs> fetched = await(claimInBackground());
      while (fetched.isPresent()) {
        keepAlive();
        List<String> names = fetched.get().names();
        // Only some jobs need a new chunk, so a slow fetch is remembered for a while after quick
        // ones.
        fetchNanos = Math.max(fetched.get().nanos(), fetchNanos * 3 / 4);
        // Idle workers cannot take a job that is claimed in advance, so that is done only if
        // fetching is slow.
        Future<Optional<ClaimedJobs>> prefetch =
            fetchNanos > runNanos / 10 ? claimInBackground() : null;
        if (!names.isEmpty()) {
          runNanos = run(names);
        }
        fetched = await(prefetch == null ? claimInBackground() : prefetch);
      }
    }

    private long run(List<String> names) {
      long startNanos = nanoTime.getAsLong();
      jobs.run(names, this::keepAlive);
      finished.addAll(names);
      names.forEach(claimed::remove);
      return nanoTime.getAsLong() - startNanos;
    }

    private Future<Optional<ClaimedJobs>> claimInBackground() {
      int maxJobs = jobs.parallelism();
      return fetcher.submit(() -> claimAndPrefetch(maxJobs));
    }

    /** Returns empty if no job is posted any more. */
    private Optional<ClaimedJobs> claimAndPrefetch(int maxJobs) {
      long startNanos = nanoTime.getAsLong();
      List<String> posted = board.posted();
      if (posted.isEmpty()) {
        return Optional.empty();
      }
      List<String> names =
          hasHelperSlot() ? posted.stream().filter(this::claim).limit(maxJobs).toList() : List.of();
      if (names.isEmpty()) {
        board.awaitChange();
      } else {
        jobs.prefetch(names);
      }
      return Optional.of(new ClaimedJobs(names, nanoTime.getAsLong() - startNanos));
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

    /**
     * Throws if the helper is stopped, and renews its claims in the background when that is due.
     */
    private void keepAlive() {
      if (stopped.getAsBoolean()) {
        throw new HelpStoppedException();
      }
      if (renewal.isDone() && nanoTime.getAsLong() - renewedAt >= board.renewalNanos()) {
        renewedAt = nanoTime.getAsLong();
        var _ = await(renewal);
        renewal =
            fetcher.submit(() -> {
              claimed.forEach(board::claim);
              return hasHelperSlot();
            });
      }
    }

    private <T> T await(Future<T> request) {
      while (true) {
        try {
          return request.get(100, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
          keepAlive();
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
      fetcher.shutdownNow();
    }
  }
}
