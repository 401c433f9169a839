package io.trainyard.engine.train.folds;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Hands the jobs of each segment to the workers and collects their results. A fold that has
 * finished its segment may start the next, so that no worker waits for the others. Not thread-safe.
 */
final class FoldQueue {
  private final FoldTrainer trainer;
  private final FoldWorkers workers;
  private final Map<String, FoldResult> done = new HashMap<>();

  FoldQueue(FoldTrainer trainer, FoldWorkers workers) {
    this.trainer = trainer;
    this.workers = workers;
  }

  /**
   * Trains all folds for a segment and returns their results, or empty if stopped.
   *
   * @param starts the state of each fold; empty for new networks
   * @param likelyNext the segment that folds may start ahead. Its results are dropped if steering
   *     makes another segment follow
   */
  Optional<List<FoldResult>> finish(
      List<FoldState> starts,
      FoldJob.Segment segment,
      FoldJob.@Nullable Segment likelyNext,
      BooleanSupplier stopped)
      throws IOException {
    List<FoldJob> jobs =
        IntStream.range(0, trainer.folds().size())
            .mapToObj(
                fold -> new FoldJob(fold, segment, starts.isEmpty() ? null : starts.get(fold)))
            .toList();
    done.keySet().retainAll(jobs.stream().map(FoldJob::name).toList());
    while (jobs.stream().anyMatch(this::isOpen)) {
      Stream<FoldJob> ahead = jobs.stream().flatMap(job -> after(job, likelyNext));
      List<FoldJob> open = Stream.concat(jobs.stream(), ahead).filter(this::isOpen).toList();
      Optional<List<FoldResult>> results = workers.finishSome(open, stopped);
      if (results.isEmpty()) {
        return Optional.empty();
      }
      results.get().forEach(result -> done.put(result.report().job(), result));
    }
    return Optional.of(
        jobs.stream().map(job -> Objects.requireNonNull(done.remove(job.name()))).toList());
  }

  /** Releases the helpers, so that they can grow trees before the training returns. */
  void end() {
    workers.close();
  }

  private boolean isOpen(FoldJob job) {
    return !done.containsKey(job.name());
  }

  private Stream<FoldJob> after(FoldJob job, FoldJob.@Nullable Segment next) {
    FoldResult result = done.get(job.name());
    return next == null || result == null || result.end() == null
        ? Stream.empty()
        : Stream.of(new FoldJob(job.fold(), next, result.end()));
  }
}
