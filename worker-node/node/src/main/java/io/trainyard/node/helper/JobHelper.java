package io.trainyard.node.helper;

import io.trainyard.store.cache.ExchangeException;
import java.util.HashSet;
import java.util.List;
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
    List<String> claimed =
        unfinished().stream()
            .filter(jobs::contains)
            .filter(board::claim)
            .limit(jobs.atOnce())
            .toList();
    if (!claimed.isEmpty()) {
      run(jobs, claimed, stopped);
    }
    return !claimed.isEmpty();
  }

  private void run(SharedJobs jobs, List<String> claimed, BooleanSupplier stopped) {
    try {
      List<String> open = claimed.stream().filter(job -> jobs.doneBy(job).isEmpty()).toList();
      if (!open.isEmpty()) {
        jobs.run(
            open,
            () -> {
              step(stopped);
              open.forEach(board::claim);
            });
      }
      finished.addAll(claimed);
    } catch (ExchangeException e) {
      // A release would wait for Redis once more.
      throw e;
    } catch (RuntimeException e) {
      claimed.forEach(board::release);
      throw e;
    }
  }
}
