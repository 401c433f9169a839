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
 * The workers that share their cores with this one, because they name the same threads file. Each
 * leaves an empty file in a folder beside it, and locks that for as long as it lives.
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
   * Makes a worker known to the others.
   *
   * @param clusterId a computer may later join another cluster, whose workers have the same ids
   */
  public static ColocatedWorkers join(Path threadsFile, String clusterId, String workerId)
      throws IOException {
    return new ColocatedWorkers(
        threadsFile.resolveSibling(threadsFile.getFileName() + ".workers"), clusterId, workerId);
  }

  /**
   * Whether another worker computes on these cores for a run: its owner, or a living one with an
   * earlier name. So the same process helps each time, and its code stays compiled.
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
