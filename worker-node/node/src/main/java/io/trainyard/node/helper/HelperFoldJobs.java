package io.trainyard.node.helper;

import io.trainyard.engine.train.folds.FoldJob;
import io.trainyard.engine.train.folds.FoldResult;
import io.trainyard.engine.train.folds.FoldTrainer;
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

/** The jobs of another worker's folds. It keeps the dataset for as long as any are posted. */
public final class HelperFoldJobs implements SharedJobs {
  /** An iteration can take less time than the request to Redis that a step makes. */
  private static final long KEEP_ALIVE_INTERVAL_NANOS = Duration.ofMillis(100).toNanos();

  private final FoldStore store;
  private final Function<Runnable, FoldTrainer> loader;
  private final LongSupplier nanoTime;
  private final Map<String, FoldJob> prefetched = new ConcurrentHashMap<>();
  private @Nullable FoldTrainer trainer;

  /** The loader loads the dataset, and meanwhile calls the step that it is given. */
  public HelperFoldJobs(
      JobBoard board, Function<Runnable, FoldTrainer> loader, LongSupplier nanoTime) {
    this.store = board.foldStore();
    this.loader = loader;
    this.nanoTime = nanoTime;
  }

  /** Workers of other versions post on other boards. */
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

  /** A job whose start is gone is left to the owner, who has it. */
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

  /** Does jobs, and calls the step a few times a second. Returns empty if stopped. */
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

  /** Answers whether to stop, and calls the step a few times a second when it is asked. */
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
