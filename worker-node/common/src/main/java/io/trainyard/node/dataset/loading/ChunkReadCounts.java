package io.trainyard.node.dataset.loading;

import java.util.concurrent.atomic.LongAdder;

/** Counts the chunks that were read from Redis and from Cassandra. Safe for use by any thread. */
public final class ChunkReadCounts {
  private final LongAdder hits = new LongAdder();
  private final LongAdder misses = new LongAdder();

  void add(boolean hit) {
    (hit ? hits : misses).increment();
  }

  public long hits() {
    return hits.sum();
  }

  public long misses() {
    return misses.sum();
  }
}
