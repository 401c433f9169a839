package io.trainyard.store.embedded;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.trainyard.store.StoreMetrics;
import io.trainyard.store.blob.BlobBytes;
import io.trainyard.store.blob.BlobContent;
import io.trainyard.store.blob.BlobRecognition;
import io.trainyard.store.blob.BlobRecord;
import io.trainyard.store.blob.BlobStorage;
import io.trainyard.store.blob.CorruptBlobException;
import io.trainyard.store.blob.EncodedBlob;
import io.trainyard.store.blob.TimestampedBlobRecord;
import io.trainyard.system.file.Digests;
import io.trainyard.system.file.PatientFiles;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores blobs as files with a record in the database. With one copy, damage is only reported. */
final class FileBlobs implements BlobStorage {
  private static final Logger LOG = LoggerFactory.getLogger(FileBlobs.class);

  private final Database database;
  private final SqliteBlobRecords records;
  private final BlobFiles files;
  private final InstantSource clock;
  private final Counter damaged;
  private final Counter lost;

  FileBlobs(Path folder, Database database, InstantSource clock, MeterRegistry meters) {
    this.database = database;
    this.records = new SqliteBlobRecords(database);
    this.files = new BlobFiles(folder, database, PatientFiles::make);
    this.clock = clock;
    this.damaged = meters.counter(StoreMetrics.CHUNKS_CORRUPT);
    this.lost = meters.counter(StoreMetrics.BLOBS_DAMAGED, StoreMetrics.OUTCOME, "lost");
  }

  @Override
  public String name() {
    return "files";
  }

  @Override
  public int replicas() {
    return 1;
  }

  @Override
  public Optional<BlobRecord> find(String id) {
    return records.findWithQuorum(id).map(TimestampedBlobRecord::blob);
  }

  /** A blob whose file somebody has deleted counts as missing, so that it is stored again. */
  @Override
  public Optional<BlobRecord> findQuickly(String id) {
    return find(id).filter(blob -> files.fileOf(id).toFile().length() == blob.storedBytes());
  }

  @Override
  public boolean writeBytes(String id, BlobContent stored) throws IOException {
    files.write(id, stored);
    return true;
  }

  @Override
  public BlobRecord writeRecord(BlobRecord blob) {
    records.write(blob);
    return blob;
  }

  @Override
  public Optional<EncodedBlob> read(String id) {
    return find(id).map(this::read);
  }

  private EncodedBlob read(BlobRecord blob) {
    byte[] bytes = new byte[Math.toIntExact(blob.storedBytes())];
    try (DataInputStream in = new DataInputStream(openFile(blob))) {
      // Reads in pieces, because Java copies each read through native memory of its size.
      for (int from = 0; from < bytes.length; from += BlobRecord.PART_BYTES) {
        in.readFully(bytes, from, Math.min(BlobRecord.PART_BYTES, bytes.length - from));
      }
      return new EncodedBlob(blob.id(), blob.codec(), ByteBuffer.wrap(bytes));
    } catch (IOException e) {
      throw database.failure(e);
    }
  }

  /** Another process may have stored it again meanwhile. */
  @Override
  public EncodedBlob repair(BlobRecord blob) {
    EncodedBlob again = read(blob);
    if (again.raw().isEmpty()) {
      throw loss(blob, "its file has other bytes");
    }
    return again;
  }

  @Override
  public void copyTo(BlobRecord blob, OutputStream out) throws IOException {
    MessageDigest digest = Digests.sha256();
    try (InputStream in = new DigestInputStream(openFile(blob), digest)) {
      byte[] buffer = new byte[1 << 16];
      for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
        out.write(buffer, 0, read);
      }
    }
    if (!HexFormat.of().formatHex(digest.digest()).equals(blob.id())) {
      throw loss(blob, "its file has other bytes");
    }
  }

  @Override
  public void verify(BlobRecord blob) {
    try {
      copyTo(blob, OutputStream.nullOutputStream());
    } catch (IOException e) {
      throw database.failure(e);
    }
  }

  /** Reads the file twice, because its hash is its only checksum. */
  @Override
  public InputStream open(BlobRecord blob) {
    verify(blob);
    return openFile(blob);
  }

  private InputStream openFile(BlobRecord blob) {
    Path file = files.fileOf(blob.id());
    try {
      if (Files.size(file) != blob.storedBytes()) {
        throw loss(blob, "its file has another size");
      }
      return Files.newInputStream(file);
    } catch (NoSuchFileException e) {
      throw loss(blob, "its file is missing");
    } catch (IOException e) {
      throw database.failure(e);
    }
  }

  /** Makes the next put() write the bytes again, and the master report the blob as lost. */
  private CorruptBlobException loss(BlobRecord blob, String what) {
    Optional<TimestampedBlobRecord> current =
        records
            .findWithQuorum(blob.id())
            .filter(found -> found.blob().storedAt().equals(blob.storedAt()));
    if (current.isPresent()) {
      damaged.increment();
      lost.increment();
      LOG.atError().addKeyValue("blob", blob.id()).log("A blob is damaged: {}", what);
      records.setAttribute(current.get(), BlobRecord.DAMAGED_SINCE, clock.instant().toString());
    }
    return new CorruptBlobException(blob.id(), what + "; store it again");
  }

  @Override
  public void remove(String id) {
    records.deleteWrittenUntil(id, Long.MAX_VALUE);
    files.deleteWrittenUntil(id, Long.MAX_VALUE);
  }

  @Override
  public Optional<Path> fileOf(String id) {
    return findQuickly(id).map(blob -> files.fileOf(id));
  }

  @Override
  public SqliteBlobRecords records() {
    return records;
  }

  @Override
  public BlobBytes bytes() {
    return files;
  }

  @Override
  public void restoreRecords() {
    Set<String> ids = new HashSet<>(files.ids());
    database.query("SELECT id FROM blobs", row -> row.getString(1)).forEach(ids::remove);
    for (String id : ids) {
      Path file = files.fileOf(id);
      try {
        BlobRecognition.of(id, file).ifPresent(blob -> records.restore(blob, file));
      } catch (IOException e) {
        LOG.atWarn()
            .addKeyValue("file", file)
            .log("A file stays without a record: {}", e.toString());
      }
    }
  }
}
