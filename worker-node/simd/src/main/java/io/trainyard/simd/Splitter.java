package io.trainyard.simd;

import java.util.function.IntConsumer;

/** Divides the work of a layer among threads. */
public final class Splitter {
  /** Leaves all work on the calling thread. */
  public static final Splitter NONE = new Splitter(new CallingThread());

  /** Costs are in copies of a number. In that time, a core makes so many multiplications. */
  public static final int PRODUCTS_PER_COPY = 8;

  /** About 20 microseconds. Handing over less, with its cache misses, gains nothing. */
  private static final long MIN_COST = 100_000;

  /** With several pieces for each thread, a slow core can take fewer. */
  private static final int PIECES_PER_THREAD = 2;

  private final Threads threads;

  /** Consecutive rows, columns or items. */
  @FunctionalInterface
  public interface Range {
    void compute(int from, int to);
  }

  public Splitter(Threads threads) {
    this.threads = threads;
  }

  /**
   * For work whose bits do not depend on where it is cut: the ranges follow the free threads.
   *
   * @param step each range starts at a multiple of it
   * @param costEach of one row, column or item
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

  /** For rows that do not depend on each other. */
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

  /** For pieces that are the same on any number of threads. */
  public void forEach(int pieces, IntConsumer piece) {
    threads.forEach(pieces, piece);
  }

  /** Lets the calling thread count as busy also between its ranges, and if there are none. */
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
