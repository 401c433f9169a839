package io.trainyard.node.helper;

import io.trainyard.engine.train.folds.FoldJob;
import io.trainyard.engine.train.folds.FoldResult;
import io.trainyard.engine.train.folds.FoldTrainer;
import io.trainyard.node.jobs.SharedJobs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Trains fold jobs on a helper, which reads their start from the {@link FoldStore} and writes their
 * result to it. It keeps the dataset for as long as any job is posted. {@link OwnerFoldJobs} is the
 * owner's side.
 */
public final class HelperFoldJobs implements SharedJobs {
  /** A keep-alive may send a request to Redis, which can take longer than an iteration. */
  private static final long KEEP_ALIVE_INTERVAL_NANOS = Duration.ofMillis(100).toNanos();

  private final FoldStore store;
  private final Function<Runnable, FoldTrainer> loader;
  private final LongSupplier nanoTime;
  private final Map<String, FoldJob> prefetched = new ConcurrentHashMap<>();
  private @Nullable FoldTrainer trainer;

  /**
   * @param loader loads the dataset, and meanwhile calls the keep-alive that it is given
   */
  public HelperFoldJobs(
      JobBoard board, Function<Runnable, FoldTrainer> loader, LongSupplier nanoTime) {
    this.store = board.foldStore();
    this.loader = loader;
    this.nanoTime = nanoTime;
  }

  /** Accepts every job, because workers of other versions post on other boards. */
  @Override
  public boolean contains(String job) {
    return true;
  }

  @Override
  public Optional<String> doneBy(String job) {
    return store.workerOf(job);
  }

  @Override
  public void prepare(Runnable keepAlive) {
    if (trainer == null) {
      trainer = loader.apply(keepAlive);
    }
  }

  @Override
  public int parallelism() {
    return Objects.requireNonNull(trainer).jobsAtOnce();
  }

  @Override
  public void prefetch(List<String> names) {
    names.forEach(name -> store.job(name).ifPresent(job -> prefetched.put(name, job)));
  }

  /**
   * Skips a job whose start is no longer in Redis. The owner still has that start, and does the
   * job.
   */
  @Override
  public void run(List<String> names, Runnable keepAlive) {
    Map<String, FoldJob> jobs = new LinkedHashMap<>();
    names.forEach(
        name -> Optional.ofNullable(prefetched.remove(name)).ifPresent(job -> jobs.put(name, job)));
    Iterator<FoldResult> results =
        train(
                Objects.requireNonNull(trainer),
                List.copyOf(jobs.values()),
                () -> false,
                keepAlive,
                nanoTime)
            .orElseThrow(HelpStoppedException::new)
            .iterator();
    jobs.keySet().forEach(name -> store.putResult(name, results.next()));
  }

  /** Trains jobs, and calls the keep-alive a few times a second. Returns empty if stopped. */
  static Optional<List<FoldResult>> train(
      FoldTrainer trainer,
      List<FoldJob> jobs,
      BooleanSupplier stopped,
      Runnable keepAlive,
      LongSupplier nanoTime) {
    try {
      return trainer.train(jobs, withKeepAlive(stopped, keepAlive, nanoTime));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Wraps a stop check so that polling it also calls the keep-alive, a few times a second. */
  static BooleanSupplier withKeepAlive(
      BooleanSupplier stopped, Runnable keepAlive, LongSupplier nanoTime) {
    AtomicLong lastKeepAlive = new AtomicLong(nanoTime.getAsLong());
    return () -> {
      if (nanoTime.getAsLong() - lastKeepAlive.get() >= KEEP_ALIVE_INTERVAL_NANOS) {
        keepAlive.run();
        lastKeepAlive.set(nanoTime.getAsLong());
      }
      return stopped.getAsBoolean();
    };
  }

  @Override
  public void close() {
    trainer = null;
  }
}
