package io.trainyard.store.table;

import java.util.Optional;

/**
 * The rows of the index of curves, which the master derives from the metrics. Blocking;
 * thread-safe; failures are TrainyardExceptions.
 */
public interface SeriesTable {
  record Key(String runId, String name, int attempt, int part) {}

  Optional<byte[]> read(Key key);

  void write(Key key, byte[] content);

  void remove(String runId);
}
