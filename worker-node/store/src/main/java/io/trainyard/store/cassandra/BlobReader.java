package io.trainyard.store.cassandra;

import com.datastax.oss.driver.api.core.cql.Row;
import io.trainyard.store.blob.BlobRecord;
import io.trainyard.store.blob.Checksums;
import io.trainyard.store.blob.CorruptBlobException;
import io.trainyard.store.blob.EncodedBlob;
import io.trainyard.store.cassandra.session.CassandraSession;
import io.trainyard.store.cassandra.session.ConsistencyFallback.QuorumResult;
import io.trainyard.store.cassandra.session.SlowStoreRetry;
import io.trainyard.system.file.Digests;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayDeque;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Reads the parts of a blob, checks them and joins them. Blocking. Safe for use by any thread. */
record BlobReader(BlobPartTable partTable, DamagedBlobRepair repair) {

  /**
   * Returns all stored bytes; throws CorruptBlobException if a part is damaged or missing.
   *
   * @param first the parts from number 0 on, requested already
   */
  EncodedBlob readAll(BlobRecord blob, CompletionStage<QuorumResult<List<Row>>> first) {
    ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(blob.storedBytes()));
    for (int from = 0; from < blob.parts(); from += BlobPartTable.PARTS_PER_READ) {
      CompletionStage<QuorumResult<List<Row>>> rows =
          from == 0 ? first : partTable.read(blob.id(), from);
      for (ByteBuffer part : readVerified(blob, from, CassandraSession.await(rows))) {
        if (part.remaining() > bytes.remaining()) {
          throw new CorruptBlobException(blob.id(), "it is longer than its row says");
        }
        bytes.put(part);
      }
    }
    return new EncodedBlob(blob.id(), blob.codec(), bytes.flip());
  }

  /** Reads from a quorum if the one node that answered may have missed the write. */
  private List<ByteBuffer> readVerified(BlobRecord blob, int from, QuorumResult<List<Row>> rows) {
    return BlobPartTable.isIncomplete(blob, from, rows)
        ? BlobPartTable.verifiedBytes(blob, from, partTable.readWithQuorum(blob.id(), from))
        : BlobPartTable.verifiedBytes(blob, from, rows.value());
  }

  /** Copies part by part, repairs damaged parts first and checks the whole at the end. */
  void copyTo(BlobRecord blob, OutputStream out) throws IOException {
    if (!copyParts(blob, out)) {
      repair.repair(blob);
      throw new CorruptBlobException(blob.id(), "its bytes had another hash; it has been repaired");
    }
  }

  /** Checks each part and the whole, and repairs what is damaged. */
  void verify(BlobRecord blob) {
    try {
      if (!copyParts(blob, OutputStream.nullOutputStream())) {
        repair.repair(blob);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("nothing is written", e);
    }
  }

  /** Reads a few parts at a time, and repairs damaged ones. */
  InputStream open(BlobRecord blob) {
    return new PartInputStream(new RepairedParts(blob));
  }

  /** Returns false if the whole has another hash. */
  private boolean copyParts(BlobRecord blob, OutputStream out) throws IOException {
    MessageDigest digest = Digests.sha256();
    Iterator<ByteBuffer> parts = new RepairedParts(blob);
    while (parts.hasNext()) {
      ByteBuffer part = parts.next();
      digest.update(part.duplicate());
      out.write(Checksums.toArray(part));
    }
    return HexFormat.of().formatHex(digest.digest()).equals(blob.id());
  }

  /** The parts of a blob in order. Reads a few at a time, and repairs damaged ones. */
  private final class RepairedParts implements Iterator<ByteBuffer> {
    private final BlobRecord blob;
    private final Queue<ByteBuffer> read = new ArrayDeque<>();
    private int next;

    /** Set with the first damaged part. Others may follow that cannot be repaired yet. */
    private @Nullable IntactBlob intact;

    RepairedParts(BlobRecord blob) {
      this.blob = blob;
    }

    @Override
    public boolean hasNext() {
      return !read.isEmpty() || next < blob.parts();
    }

    @Override
    public ByteBuffer next() {
      if (!hasNext()) {
        throw new NoSuchElementException();
      }
      if (read.isEmpty()) {
        read.addAll(readRepaired(next));
        next += BlobPartTable.PARTS_PER_READ;
      }
      return read.remove();
    }

    private List<ByteBuffer> readRepaired(int from) {
      try {
        return SlowStoreRetry.REAL_TIME.call(
            () ->
                readVerified(blob, from, CassandraSession.await(partTable.read(blob.id(), from))));
      } catch (CorruptBlobException e) {
        IntactBlob known = intact == null ? repair.repair(blob) : intact;
        intact = known;
        return known.read(from);
      }
    }
  }
}
