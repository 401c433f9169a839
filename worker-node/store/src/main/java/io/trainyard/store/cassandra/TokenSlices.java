package io.trainyard.store.cassandra;

import com.datastax.oss.driver.api.core.cql.Row;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/**
 * Reads a whole table in slices of the token ring. A deleted blob leaves a tombstone for ten days,
 * and a page ends only after enough live rows: one query could have to pass all tombstones of a
 * long training within its time limit.
 */
final class TokenSlices {
  private static final int BITS = 6;
  private static final int COUNT = 1 << BITS;

  private TokenSlices() {}

  /**
   * @param query reads the rows whose Murmur3 token is above the first and not above the second
   */
  static List<Row> readAll(BiFunction<Long, Long, List<Row>> query) {
    return IntStream.range(0, COUNT)
        .mapToObj(slice -> query.apply(start(slice), start(slice + 1)))
        .flatMap(List::stream)
        .toList();
  }

  /** No key has the lowest token. */
  private static long start(int slice) {
    return slice == COUNT ? Long.MAX_VALUE : Long.MIN_VALUE + ((long) slice << (Long.SIZE - BITS));
  }
}
