package io.trainyard.node.helper;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The workers that run on the same cores as this one, which is known because they name the same
 * threads file. Each worker creates an empty marker file in a folder beside that file, and locks it
 * for as long as it lives.
 */
public final class ColocatedWorkers implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ColocatedWorkers.class);

  private final Path folder;
  private final String clusterId;
  private final Path ownMarker;
  private final FileChannel lock;

  private ColocatedWorkers(Path folder, String clusterId, String workerId) throws IOException {
    this.folder = Files.createDirectories(folder);
    this.clusterId = clusterId;
    this.ownMarker = markerOf(workerId);
    this.lock = FileChannel.open(ownMarker, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    if (lock.tryLock() == null) {
      LOG.info(
          "{} is locked; a second worker of this computer may help with the same run", ownMarker);
    }
  }

  /**
   * Registers a worker, so that the others see it.
   *
   * @param clusterId is part of the marker's name, because a computer may later join another
   *     cluster whose workers have the same ids
   */
  public static ColocatedWorkers join(Path threadsFile, String clusterId, String workerId)
      throws IOException {
    return new ColocatedWorkers(
        threadsFile.resolveSibling(threadsFile.getFileName() + ".workers"), clusterId, workerId);
  }

  /**
   * Returns whether another worker on these cores works for this owner's run: the owner itself, or
   * a live worker whose name sorts before this one's. The same process thus helps each time, and
   * its code is already JIT-compiled.
   */
  public boolean anotherWorksFor(String owner) {
    if (contains(owner)) {
      return true;
    }
    try (Stream<Path> markers = Files.list(folder)) {
      return markers
          .filter(marker -> marker.compareTo(ownMarker) < 0)
          .anyMatch(ColocatedWorkers::isLocked);
    } catch (IOException | UncheckedIOException e) {
      LOG.debug("the other workers of this computer are unknown", e);
      return false;
    }
  }

  boolean contains(String workerId) {
    return Files.exists(markerOf(workerId));
  }

  private static boolean isLocked(Path marker) {
    try (FileChannel channel = FileChannel.open(marker)) {
      return channel.tryLock(0, Long.MAX_VALUE, true) == null;
    } catch (OverlappingFileLockException inThisProcess) {
      return true;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Path markerOf(String workerId) {
    return folder.resolve(URLEncoder.encode(workerId + "@" + clusterId, UTF_8));
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
