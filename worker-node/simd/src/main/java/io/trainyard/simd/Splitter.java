package io.trainyard.simd;

import java.util.function.IntConsumer;

/**
 * A parallel for-loop, which divides the work of a layer among threads if it is large enough.
 * Callers estimate its cost, whose unit is the time to copy one float.
 */
public final class Splitter {
  /** Leaves all work on the calling thread. */
  public static final Splitter NONE = new Splitter(new CallingThread());

  /** A core does this many multiplications in one unit of cost. */
  public static final int PRODUCTS_PER_COPY = 8;

  /** This is about 20 microseconds. Handing less to another thread gains nothing. */
  private static final long MIN_COST = 100_000;

  /** With several pieces for each thread, a slow core can take fewer. */
  private static final int PIECES_PER_THREAD = 2;

  private final Threads threads;

  /** Work on consecutive rows, columns or items. */
  @FunctionalInterface
  public interface Range {
    void compute(int from, int to);
  }

  public Splitter(Threads threads) {
    this.threads = threads;
  }

  /**
   * Divides the indices from 0 to {@code length} into ranges. The ranges depend on the number of
   * free threads, so the result of the work must not depend on them.
   *
   * @param step each range starts at a multiple of this
   * @param costEach the cost of one index
   */
  public void split(int length, int step, long costEach, Range range) {
    int stepCount = (length + step - 1) / step;
    long worthwhile = Math.min(stepCount, length * costEach / MIN_COST);
    int free = worthwhile > 1 ? threads.free() : 1;
    if (free == 1) {
      range.compute(0, length);
      return;
    }
    // Two threads seldom differ in speed, and four pieces of whole tiles are less even than two.
    int pieces = (int) Math.min(worthwhile, free == 2 ? 2 : (long) PIECES_PER_THREAD * free);
    threads.forEach(
        pieces,
        i ->
            range.compute(
                i * stepCount / pieces * step,
                Math.min(length, (i + 1) * stepCount / pieces * step)));
  }

  /** Processes rows that do not depend on each other. */
  public void forEachRow(int rows, long costEach, IntConsumer row) {
    split(
        rows,
        1,
        costEach,
        (from, to) -> {
          for (int i = from; i < to; i++) {
            row.accept(i);
          }
        });
  }

  /**
   * Processes pieces that the caller has defined, so they are the same on any number of threads.
   */
  public void forEach(int pieces, IntConsumer piece) {
    threads.forEach(pieces, piece);
  }

  /** Runs the work on the calling thread, which counts as busy for all that time. */
  void runAsBusyThread(Runnable work) {
    threads.forEach(1, only -> work.run());
  }

  static final class CallingThread implements Threads {
    @Override
    public int free() {
      return 1;
    }

    @Override
    public void forEach(int pieces, IntConsumer piece) {
      for (int i = 0; i < pieces; i++) {
        piece.accept(i);
      }
    }
  }
}
