package io.trainyard.store.testing;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.trainyard.store.Stores;
import io.trainyard.store.blob.BlobStore;
import io.trainyard.store.embedded.EmbeddedStores;
import io.trainyard.store.log.LogRestorer;
import io.trainyard.store.log.Partition;
import io.trainyard.store.log.RecordLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** SQLite and files in a temporary folder. For one thread. */
public final class EmbeddedTestStores implements TestStores {
  private final Path parent = RealServices.unchecked(() -> Files.createTempDirectory("stores-"));
  private final List<Stores> opened = new ArrayList<>();
  private int generation;

  public Path folder() {
    return parent.resolve("store-" + generation);
  }

  /** The same folder, as another node has it. */
  public Stores open(Clock clock, MeterRegistry meters) {
    var _ = stores();
    opened.add(EmbeddedStores.open(folder(), clock, meters));
    return opened.getLast();
  }

  @Override
  public Stores stores() {
    if (opened.isEmpty()) {
      opened.add(EmbeddedStores.open(folder(), Clock.systemUTC(), new SimpleMeterRegistry()));
    }
    return opened.get(0);
  }

  @Override
  public RecordLog emptyLog() {
    return empty().log();
  }

  @Override
  public Stores empty() {
    emptyBlobs();
    return stores();
  }

  @Override
  public void emptyBlobs() {
    opened.forEach(Stores::close);
    opened.clear();
    generation++;
  }

  @Override
  public BlobStore blobs(Clock clock, MeterRegistry meters) {
    return open(clock, meters).blobs();
  }

  public Path fileOf(String blobId) {
    return folder().resolve("blobs").resolve(blobId.substring(0, 2)).resolve(blobId);
  }

  /** The files of all blobs, also of those that have no record or are unfinished. */
  public List<Path> blobFiles() {
    try (Stream<Path> files = Files.walk(Files.createDirectories(folder().resolve("blobs")))) {
      return files.filter(Files::isRegularFile).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void damage(String blobId) {
    try {
      byte[] bytes = Files.readAllBytes(fileOf(blobId));
      bytes[bytes.length / 2] ^= 1;
      Files.write(fileOf(blobId), bytes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void deleteBefore(Partition partition, long offset) {
    try (LogRestorer restorer = stores().log().restorer()) {
      restorer.skipTo(partition, offset);
    }
  }

  @Override
  public void close() throws IOException {
    emptyBlobs();
    RealServices.delete(parent);
  }

  @Override
  public String toString() {
    return "embedded";
  }
}
