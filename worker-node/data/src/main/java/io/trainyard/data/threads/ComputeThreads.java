package io.trainyard.data.threads;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.apache.commons.io.function.IOFunction;

/**
 * Spreads pieces of work over the free cores. The calling thread takes pieces, too, so calls may be
 * nested and never wait for a free thread. Results must not depend on which thread does a piece.
 *
 * <p>If a piece throws, no further one starts, and the call throws the same exception or error as
 * soon as the running ones have ended.
 */
public final class ComputeThreads implements AutoCloseable {
  private static volatile ComputeThreads shared =
      new ComputeThreads(Runtime.getRuntime().availableProcessors());

  private final int limit;
  private final CoreBudget budget;
  private final Pool pool;

  /** A piece that may take seconds. */
  @FunctionalInterface
  public interface Task<T> {
    /**
     * Returns the result, or empty after it has seen the stop.
     *
     * @param stopped also true after another piece has failed
     */
    Optional<T> run(int index, BooleanSupplier stopped) throws IOException;
  }

  /** A piece that cannot be stopped. */
  @FunctionalInterface
  public interface Piece<T> {
    T run(int index) throws IOException;
  }

  /** Creates threads that have the computer to themselves. They start when first needed. */
  public ComputeThreads(int limit) {
    this(limit, new CoreBudget(limit, null));
  }

  private ComputeThreads(int limit, CoreBudget budget) {
    this.limit = limit;
    this.budget = budget;
    this.pool = new Pool(limit, budget);
  }

  /** Creates threads that share the limit with all processes that name the same file. */
  public static ComputeThreads sharing(int limit, Path file) throws IOException {
    return new ComputeThreads(limit, new CoreBudget(limit, UsageFile.open(file)));
  }

  /** Returns the threads of this process. They are global, because its cores are. */
  public static ComputeThreads shared() {
    return shared;
  }

  /** Makes these the threads of the process, and returns the earlier ones. */
  public ComputeThreads install() {
    ComputeThreads before = shared;
    shared = this;
    return before;
  }

  public int limit() {
    return limit;
  }

  /** The part of the limit that the other processes of the computer leave to this one just now. */
  public int allowed() {
    return budget.allowed();
  }

  /** How many threads would work on a call now, with the calling one. */
  public int free() {
    return budget.free();
  }

  /** Returns how long callers have waited so far for other threads to end their pieces. */
  public long awaitedNanos() {
    return pool.awaitedNanos();
  }

  /** Runs pieces that take microseconds to milliseconds each. */
  public void forEach(int pieces, IntConsumer piece) {
    pool.run(new Job(pieces, pieces, piece), () -> {});
  }

  /** Returns the results in the order of the pieces. */
  public <T> List<T> map(int pieces, Piece<T> piece) throws IOException {
    return map(pieces, pieces, () -> false, (index, stopped) -> Optional.of(piece.run(index)))
        .orElseThrow();
  }

  /**
   * Returns the results in the order of the pieces; empty if one was stopped.
   *
   * @param atOnce the most pieces that run at a time, for example because of their memory
   * @param stopped only the calling thread asks it: whenever its own piece does, and while it
   *     waits, soon after another piece has asked or ended. It may throw
   */
  public <T> Optional<List<T>> map(int pieces, int atOnce, BooleanSupplier stopped, Task<T> task)
      throws IOException {
    AtomicReferenceArray<T> results = new AtomicReferenceArray<>(pieces);
    StopRelay relay = new StopRelay(stopped);
    IntConsumer piece = index -> relay.run(index, task).ifPresent(r -> results.set(index, r));
    try {
      pool.run(new Job(pieces, atOnce, piece), relay::askIfProgressed);
    } catch (StopRelay.PieceIoException e) {
      throw e.getCause();
    }
    return IntStream.range(0, pieces).anyMatch(index -> results.get(index) == null)
        ? Optional.empty()
        : Optional.of(IntStream.range(0, pieces).mapToObj(results::get).toList());
  }

  /** Maps the inputs of an import. An interrupt of the caller cancels it between pieces. */
  public <S, T> List<T> mapUntilInterrupted(List<S> inputs, int atOnce, IOFunction<S, T> piece)
      throws IOException {
    Task<T> task =
        (index, stopped) ->
            stopped.getAsBoolean() ? Optional.empty() : Optional.of(piece.apply(inputs.get(index)));
    return map(inputs.size(), atOnce, Thread.currentThread()::isInterrupted, task)
        .orElseThrow(() -> new InterruptedIOException("the import was cancelled"));
  }

  /** Later calls run on the calling thread alone. */
  @Override
  public void close() {
    pool.close();
    try {
      budget.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
