package io.trainyard.node.helper;

import io.lettuce.core.RedisException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Does the posted jobs of another worker's attempt that nobody has claimed. */
public final class JobHelper implements JobHelp {

  private final JobBoard board;
  private final @Nullable Integer workers;
  private final Supplier<SharedJobs> loader;

  /** The owner may post a job again before it has seen the result. */
  private final Set<String> finished = new HashSet<>();

  /**
   * @param workers how many workers the run may use; null for all
   * @param loader called only when there is something to do
   */
  public JobHelper(JobBoard board, @Nullable Integer workers, Supplier<SharedJobs> loader) {
    this.board = board;
    this.workers = workers;
    this.loader = loader;
  }

  @Override
  public boolean workOffJobs(BooleanSupplier stopped) {
    if (unfinished().isEmpty() || !hasPlace()) {
      return false;
    }

    try (SharedJobs jobs = loader.get()) {
      jobs.prepare(() -> step(stopped));
      while (!board.posted().isEmpty()) {
        step(stopped);
        if (!hasPlace() || !doNext(jobs, stopped)) {
          board.awaitChange();
        }
      }
    }
    return true;
  }

  private List<String> unfinished() {
    return board.posted().stream().filter(job -> !finished.contains(job)).toList();
  }

  private boolean hasPlace() {
    return workers == null || board.claimPlace(workers - 1);
  }

  private void step(BooleanSupplier stopped) {
    if (stopped.getAsBoolean()) {
      throw new HelpStoppedException();
    }
    hasPlace();
  }

  private boolean doNext(SharedJobs jobs, BooleanSupplier stopped) {
    Optional<String> next =
        unfinished().stream().filter(jobs::contains).filter(board::claim).findFirst();
    next.ifPresent(job -> run(jobs, job, stopped));
    return next.isPresent();
  }

  private void run(SharedJobs jobs, String job, BooleanSupplier stopped) {
    try {
      if (jobs.doneBy(job).isEmpty()) {
        jobs.run(
            job,
            () -> {
              step(stopped);
              board.claim(job);
            });
      }
      finished.add(job);
    } catch (RedisException e) {
      // A release would wait for Redis once more.
      throw e;
    } catch (RuntimeException e) {
      board.release(job);
      throw e;
    }
  }
}
