package io.trainyard.store.testing;

import io.micrometer.core.instrument.MeterRegistry;
import io.trainyard.store.Stores;
import io.trainyard.store.blob.BlobStore;
import io.trainyard.store.log.Partition;
import io.trainyard.store.log.RecordLog;
import java.io.IOException;
import java.time.Clock;

/**
 * Stores of one kind, and what a test does to them behind their back. Each part opens when used.
 */
public interface TestStores extends AutoCloseable {
  /** In a new folder, which {@link #close} deletes. */
  static EmbeddedTestStores embedded() {
    return new EmbeddedTestStores();
  }

  /** With whatever earlier tests have left. */
  Stores stores();

  /** Discards all records and bookmarks, and may discard all else. Needs no Cassandra. */
  RecordLog emptyLog();

  /** Discards all data. */
  Stores empty();

  /** Discards all blobs, and may discard all else. Needs no Kafka. */
  void emptyBlobs();

  /** The blobs, as another node with this clock has them. */
  BlobStore blobs(Clock clock, MeterRegistry meters);

  /** Flips one stored bit of a blob, in a way that only its hash shows. */
  void damage(String blobId);

  /** Deletes the records before an offset, as the retention does. */
  void deleteBefore(Partition partition, long offset);

  @Override
  void close() throws IOException;
}
