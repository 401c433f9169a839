package io.trainyard.node.master.weights;

import io.trainyard.contract.encoder.WeightsFile;
import io.trainyard.node.weights.LocalWeights;
import io.trainyard.node.weights.WeightsFolder;
import io.trainyard.system.download.DiskErrors;
import io.trainyard.system.download.Download;
import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings the files of encoders to the master's computer: from the user's folder, the local cache or
 * the hub. Blocking; thread-safe, with one call at a time for each file.
 *
 * @param folder the user's folder, which may have the files
 * @param cache the folder of {@link LocalWeights}, so that the nodes here need no other copy
 * @param freeBytes measures the free space on the disk of a folder
 */
public record WeightsFinder(
    Optional<Path> folder, Path cache, Hub hub, ToLongFunction<Path> freeBytes) {
  private static final Logger LOG = LoggerFactory.getLogger(WeightsFinder.class);
  static final String DISK_ADVICE = "make room there and try again";

  /** The local file, and the two replicas that a local cluster writes to the same disk. */
  private static final int COPIES = 3;

  private static final long MEGA = 1_000_000;

  /** Returns a verified file. */
  Path find(WeightsFile file, Download.Progress progress)
      throws WeightsUnavailableException, InterruptedException {
    Path cached = cache.resolve(file.sha256());
    try {
      if (Files.isRegularFile(cached) && WeightsFolder.matches(file, cached)) {
        return cached;
      }
      Optional<Path> own =
          folder.isPresent() ? new WeightsFolder(folder.get()).find(file) : Optional.empty();
      if (own.isPresent()) {
        return own.get();
      }
      hub.download(file, cached, progress);
      return cached;
    } catch (WeightsUnavailableException e) {
      throw withFolder(file, e);
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  /** Throws, within a few seconds, unless the files are here or the hub begins to send one. */
  void probe(List<WeightsFile> files) throws WeightsUnavailableException, InterruptedException {
    for (WeightsFile file : files) {
      if (!seemsLocal(file)) {
        try {
          hub.probe(file);
        } catch (WeightsUnavailableException e) {
          throw withFolder(file, e);
        }
        return;
      }
    }
  }

  private boolean seemsLocal(WeightsFile file) throws WeightsUnavailableException {
    try {
      return cache.resolve(file.sha256()).toFile().length() == file.bytes()
          || (folder.isPresent() && new WeightsFolder(folder.get()).seemsToHave(file));
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  /** A full disk would also stop Kafka and Cassandra. */
  void requireRoom(List<WeightsFile> files) throws WeightsUnavailableException {
    long needed = COPIES * files.stream().mapToLong(WeightsFile::bytes).sum();
    try {
      Files.createDirectories(cache);
    } catch (IOException e) {
      throw new WeightsUnavailableException(
          DiskErrors.describe(cache, e), "correct that and try again", e);
    }
    long free = freeBytes.applyAsLong(cache);
    if (free < needed) {
      throw new WeightsUnavailableException(
          "they need %d MB on the disk of %s, and only %d MB are free"
              .formatted(needed / MEGA, cache, free / MEGA),
          DISK_ADVICE,
          null);
    }
  }

  /** Returns whether a download of one of the files has begun on this computer. */
  boolean hasPart(List<WeightsFile> files) {
    return files.stream().anyMatch(file -> partOf(file).toFile().length() > 0);
  }

  private Path partOf(WeightsFile file) {
    return Download.partOf(cache.resolve(file.sha256()));
  }

  void deleteDownload(WeightsFile file) {
    delete(cache.resolve(file.sha256()));
  }

  void deletePart(WeightsFile file) {
    delete(partOf(file));
  }

  private static void delete(Path download) {
    try {
      PatientFiles.delete(download);
    } catch (IOException e) {
      LOG.atWarn().log("The download {} cannot be deleted: {}", download, e.toString());
    }
  }

  private WeightsUnavailableException withFolder(
      WeightsFile file, WeightsUnavailableException ofHub) {
    try {
      return folder.isEmpty()
          ? ofHub
          : ofHub.after(new WeightsFolder(folder.get()).whyNotFound(file));
    } catch (IOException e) {
      return unreadable(e);
    }
  }

  static WeightsUnavailableException unreadable(IOException cause) {
    return new WeightsUnavailableException(
        "a file cannot be read (" + cause.getMessage() + ")", "try again", cause);
  }
}
