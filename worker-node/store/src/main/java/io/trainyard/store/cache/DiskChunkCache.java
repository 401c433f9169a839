package io.trainyard.store.cache;

import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the chunks that a computer has fetched over a slow link, for all its workers.
 *
 * @param mostBytes beyond this, or a tenth of the free disk, the least recently used ones go
 */
public record DiskChunkCache(ChunkCache far, Path folder, long mostBytes, Clock clock)
    implements ChunkCache {
  private static final Logger LOG = LoggerFactory.getLogger(DiskChunkCache.class);

  @Override
  public Optional<byte[]> get(String blobId) {
    try {
      Files.setLastModifiedTime(file(blobId), FileTime.from(clock.instant()));
      return Optional.of(Files.readAllBytes(file(blobId)));
    } catch (IOException notHere) {
      Optional<byte[]> fetched = far.get(blobId);
      fetched.ifPresent(bytes -> keep(blobId, bytes));
      return fetched;
    }
  }

  /** Leaves out the far cache, because the chunk would cross the link once more. */
  @Override
  public CompletableFuture<Boolean> put(String blobId, byte[] bytes) {
    return CompletableFuture.completedFuture(keep(blobId, bytes));
  }

  @Override
  public CompletableFuture<Boolean> evict(String blobId) {
    try {
      PatientFiles.delete(file(blobId));
    } catch (IOException e) {
      LOG.warn("a chunk in {} cannot be deleted: {}", folder, e.toString());
    }
    return far.evict(blobId);
  }

  @Override
  public Optional<Set<String>> findCached(Collection<String> blobIds) {
    return far.findCached(blobIds);
  }

  @Override
  public String describeReads(long hits, long misses) {
    return "read "
        + hits
        + " chunks from this computer or Redis, and "
        + misses
        + " from Cassandra";
  }

  private boolean keep(String blobId, byte[] bytes) {
    try {
      Path part = Files.createTempFile(Files.createDirectories(folder), "chunk", ".part");
      Files.setLastModifiedTime(Files.write(part, bytes), FileTime.from(clock.instant()));
      PatientFiles.move(part, file(blobId), StandardCopyOption.ATOMIC_MOVE);
      trim();
      return true;
    } catch (IOException e) {
      LOG.warn("a chunk cannot be kept in {}: {}", folder, e.toString());
      return false;
    }
  }

  private void trim() throws IOException {
    record Kept(Path file, long used) {}
    long room = Math.min(mostBytes, folder.toFile().getUsableSpace() / 10);
    try (Stream<Path> files = Files.list(folder)) {
      for (Kept kept :
          files
              .map(file -> new Kept(file, file.toFile().lastModified()))
              .sorted(Comparator.comparingLong(Kept::used).reversed())
              .toList()) {
        room -= kept.file().toFile().length();
        if (room < 0) {
          PatientFiles.delete(kept.file());
        }
      }
    }
  }

  /** The id comes from another computer, and must not become a path. */
  private Path file(String blobId) {
    return folder.resolve(blobId.replaceAll("\\W", "_"));
  }
}
