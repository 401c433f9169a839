package io.trainyard.node.dataset;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.idx.IdxFilePaths;
import io.trainyard.system.download.Download;
import io.trainyard.system.download.Downloader;
import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.net.URI;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the files of MNIST: in a given folder, in the local cache or on public mirrors. Checks
 * their bytes. Blocking; one call at a time.
 *
 * @param folder a folder of the user that may have the files
 * @param cache a folder for downloads
 * @param mirrors base addresses, tried in order
 */
public record MnistFinder(
    Optional<Path> folder, Path cache, List<URI> mirrors, Downloader downloader) {
  private static final Logger log = LoggerFactory.getLogger(MnistFinder.class);

  /** The largest file has 10 MB; a larger download cannot be MNIST. */
  private static final long MAX_BYTES = 32_000_000;

  record Found(IdxFilePaths files, String source) {}

  /** Throws MNIST_UNAVAILABLE with all places that were tried, and what the user can do. */
  Found find(StoreProgressListener progress) {
    List<String> tried = new ArrayList<>();
    return folder
        .flatMap(where -> findInFolder(where, "folder " + where, tried))
        .or(() -> findInFolder(cache, "the local cache", tried))
        .or(() -> downloadFromMirrors(tried, progress))
        .orElseThrow(() -> unavailable(tried));
  }

  private static TrainyardException unavailable(List<String> tried) {
    return new TrainyardException(
        ErrorCode.MNIST_UNAVAILABLE,
        "MNIST was not found. Tried: %s. Put its four files into a folder and set"
                .formatted(String.join("; ", tried))
            + " TRAINYARD_MNIST_DIR to it, or ask for source=synthetic.");
  }

  private static Optional<Found> findInFolder(Path where, String source, List<String> tried) {
    Map<MnistFile, Path> files = new EnumMap<>(MnistFile.class);
    for (MnistFile file : MnistFile.values()) {
      Optional<Path> path = file.findIn(where);
      if (path.isEmpty()) {
        tried.add(source + " (it has no " + file.packedName() + ")");
        return Optional.empty();
      }
      if (!matches(file, path.get())) {
        log.atWarn()
            .addKeyValue("file", path.get())
            .log("A file is not the original file of MNIST");
        tried.add(source + " (" + path.get().getFileName() + " is not the original file of MNIST)");
        return Optional.empty();
      }
      files.put(file, path.get());
    }
    return Optional.of(new Found(toIdxFiles(files), source));
  }

  /** Files that were complete before a mirror failed need no second download. */
  private boolean isCached(MnistFile file) {
    return file.findIn(cache).filter(path -> matches(file, path)).isPresent();
  }

  private static boolean matches(MnistFile file, Path path) {
    try {
      return file.matches(path);
    } catch (IOException e) {
      log.atWarn()
          .addKeyValue("file", path)
          .log("A file of MNIST cannot be read: {}", e.toString());
      return false;
    }
  }

  private static IdxFilePaths toIdxFiles(Map<MnistFile, Path> files) {
    return new IdxFilePaths(
        files.getOrDefault(MnistFile.TRAIN_IMAGES, Path.of("")),
        files.getOrDefault(MnistFile.TRAIN_LABELS, Path.of("")),
        files.get(MnistFile.TEST_IMAGES),
        files.get(MnistFile.TEST_LABELS),
        "");
  }

  /** Earlier versions gave their partial downloads names of this form. */
  private void deleteOldParts() throws IOException {
    Files.createDirectories(cache);
    try (DirectoryStream<Path> parts = Files.newDirectoryStream(cache, "mnist-*.part.gz")) {
      for (Path part : parts) {
        PatientFiles.delete(part);
      }
    }
  }

  private void download(URI mirror, MnistFile file, StoreProgressListener progress)
      throws IOException {
    String name = file.packedName();
    Download download =
        new Download(
            mirror.resolve(name), cache.resolve(name), 0, MAX_BYTES, part -> matches(file, part));
    log.atInfo().addKeyValue("from", download.from()).log("Downloading MNIST");
    try {
      downloader.fetch(download, progress::fetched);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new TrainyardException(ErrorCode.NOT_READY, "The master is stopping.", e);
    }
  }

  private Optional<Found> downloadFromMirrors(List<String> tried, StoreProgressListener progress) {
    for (URI mirror : mirrors) {
      try {
        deleteOldParts();
        for (MnistFile file : MnistFile.values()) {
          if (!isCached(file)) {
            download(mirror, file, progress);
          }
        }
      } catch (IOException e) {
        log.atWarn()
            .addKeyValue("mirror", mirror)
            .log("MNIST cannot be downloaded: {}", e.getMessage());
        tried.add(mirror + " (" + e.getMessage() + ")");
        continue;
      }
      return findInFolder(cache, "mirror " + mirror, tried);
    }
    return Optional.empty();
  }
}
