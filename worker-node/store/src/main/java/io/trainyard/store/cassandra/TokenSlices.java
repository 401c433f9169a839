package io.trainyard.store.cassandra;

import com.datastax.oss.driver.api.core.cql.Row;
import io.trainyard.store.cassandra.session.CassandraSession;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads a whole table in slices of the token ring. A deleted blob leaves a tombstone for ten days,
 * and a page ends only after enough live rows: one query could have to pass all tombstones of a
 * long training within its time limit.
 */
final class TokenSlices {
  private static final int BITS = 6;
  private static final int COUNT = 1 << BITS;

  private TokenSlices() {}

  /** The query takes the rows whose Murmur3 token is above one value and not above a second. */
  static Stream<Row> readAll(CassandraSession session, String query, int rowsPerPage) {
    return IntStream.range(0, COUNT)
        .mapToObj(slice -> session.bind(query, start(slice), start(slice + 1)))
        .flatMap(slice -> session.readWithQuorum(slice.setPageSize(rowsPerPage)).stream());
  }

  /** No key has the lowest token. */
  private static long start(int slice) {
    return slice == COUNT ? Long.MAX_VALUE : Long.MIN_VALUE + ((long) slice << (Long.SIZE - BITS));
  }
}
