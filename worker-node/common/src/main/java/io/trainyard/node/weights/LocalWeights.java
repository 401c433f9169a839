package io.trainyard.node.weights;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.trainyard.contract.encoder.WeightsFile;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.engine.encoder.WeightsSource;
import io.trainyard.system.download.DiskErrors;
import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Copies the files of encoders from the cluster into a folder, which the nodes of one computer
 * share. Each file is named by its hash. The embedded mode has them as files already. Blocking;
 * thread-safe.
 */
public final class LocalWeights implements WeightsSource {
  /** A file lock keeps out other processes, but not other threads. */
  private static final Map<String, Object> MONITORS = new ConcurrentHashMap<>();

  private final Path folder;
  private final WeightsStore store;

  /** When each file had last been changed at the time its hash was checked. */
  private final Map<Path, FileTime> verified = new ConcurrentHashMap<>();

  public LocalWeights(Path folder, WeightsStore store) {
    this.folder = folder;
    this.store = store;
  }

  /**
   * {@inheritDoc}
   *
   * @throws TrainyardException NOT_READY if the master has not stored the file yet, or
   *     INSUFFICIENT_STORAGE
   */
  @Override
  public Path path(WeightsFile file) {
    Path copy = folder.resolve(file.sha256());
    synchronized (MONITORS.computeIfAbsent(file.sha256(), hash -> new Object())) {
      try {
        Path intact = store.inPlace(file).orElse(copy);
        if (!isIntact(file, intact)) {
          copyOnce(file, copy);
          intact = copy;
        }
        verified.put(intact, Files.getLastModifiedTime(intact));
        return intact;
      } catch (IOException e) {
        throw new TrainyardException(
            ErrorCode.INSUFFICIENT_STORAGE,
            "The weights of %s cannot be copied to this computer: %s."
                .formatted(file.repository(), DiskErrors.describe(folder, e)),
            e);
      }
    }
  }

  private boolean isIntact(WeightsFile file, Path copy) throws IOException {
    return Files.isRegularFile(copy)
        && (Files.getLastModifiedTime(copy).equals(verified.get(copy))
            || WeightsFolder.matches(file, copy));
  }

  private void copyOnce(WeightsFile file, Path copy) throws IOException {
    Files.createDirectories(folder);
    try (FileChannel channel =
        FileChannel.open(folder.resolve(file.sha256() + ".lock"), CREATE, WRITE)) {
      // Closing the channel releases the lock.
      channel.lock();
      if (!isIntact(file, copy)) {
        copy(file, copy);
      }
    }
  }

  private void copy(WeightsFile file, Path copy) throws IOException {
    Path part = folder.resolve(file.sha256() + ".copy");
    try {
      try (OutputStream out = Files.newOutputStream(part)) {
        if (!store.copyTo(file, out)) {
          throw notStored(file);
        }
      }
      PatientFiles.move(part, copy, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      PatientFiles.delete(part);
    }
  }

  public static TrainyardException notStored(WeightsFile file) {
    return new TrainyardException(
        ErrorCode.NOT_READY,
        "The master has not stored the weights of " + file.repository() + " yet.");
  }
}
