package io.trainyard.node.http.upload;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The folder for the files of requests until they are answered. Blocking; thread-safe. */
public final class UploadTempFolder {
  private static final Logger LOG = LoggerFactory.getLogger(UploadTempFolder.class);
  private static final String PREFIX = "upload-";

  /** Free disk space that uploads must leave, because they become data that stays. */
  private static final long FREE_AFTER_UPLOAD = 2_000_000_000L;

  /** Free disk space that requests must leave whose files are deleted with the answer. */
  private static final long FREE_DURING_ANSWER = 200_000_000L;

  private final Path folder;
  private final long minFreeBytes;
  private final ToLongFunction<Path> freeSpace;

  private UploadTempFolder(Path dataDir, long minFreeBytes, ToLongFunction<Path> freeSpace) {
    this.folder = dataDir.resolve("staging");
    this.minFreeBytes = minFreeBytes;
    this.freeSpace = freeSpace;
  }

  /** Returns the folder for files that become datasets or runs. */
  public static UploadTempFolder forUploads(Path dataDir) {
    return forUploads(dataDir, UploadTempFolder::usableBytes);
  }

  static UploadTempFolder forUploads(Path dataDir, ToLongFunction<Path> freeSpace) {
    return new UploadTempFolder(dataDir, FREE_AFTER_UPLOAD, freeSpace);
  }

  /** Returns the folder for files that are needed only for a response. */
  public static UploadTempFolder forAnswers(Path dataDir) {
    return forAnswers(dataDir, UploadTempFolder::usableBytes);
  }

  static UploadTempFolder forAnswers(Path dataDir, ToLongFunction<Path> freeSpace) {
    return new UploadTempFolder(dataDir, FREE_DURING_ANSWER, freeSpace);
  }

  private static long usableBytes(Path folder) {
    // FileStore needs a mount point, which does not exist in a chroot environment.
    return folder.toFile().getUsableSpace();
  }

  /** Deletes files that a previous process left behind. Must be called before the first upload. */
  public void deleteLeftovers() throws IOException {
    Files.createDirectories(folder);
    try (Stream<Path> left = Files.list(folder)) {
      left.filter(path -> path.getFileName().toString().startsWith(PREFIX)).forEach(this::delete);
    }
  }

  /** Creates a folder for one request. Throws INSUFFICIENT_STORAGE if the disk is too full. */
  Path createFolder(long expectedBytes) throws IOException {
    checkFreeSpace(Math.max(0, expectedBytes));
    return Files.createTempDirectory(folder, PREFIX);
  }

  /** Throws INSUFFICIENT_STORAGE if these bytes would leave too little free space. */
  void checkFreeSpace(long bytes) {
    long free = freeSpace.applyAsLong(folder);
    if (free - bytes < minFreeBytes) {
      throw new TrainyardException(
              ErrorCode.INSUFFICIENT_STORAGE,
              "The disk of %s has %,d MB free; this request needs %,d MB, and %,d MB must remain free."
                  .formatted(
                      folder,
                      free / 1_000_000,
                      (bytes + 999_999) / 1_000_000,
                      minFreeBytes / 1_000_000))
          .withReason(ReasonCode.DISK_FULL, free / 1_000_000, (bytes + minFreeBytes) / 1_000_000);
    }
  }

  /** Deletes the folder of a request. Files that remain are deleted at the next start. */
  void delete(Path upload) {
    try {
      PatientFiles.deleteTree(upload);
    } catch (IOException e) {
      LOG.atWarn().addKeyValue("folder", upload).setCause(e).log("Cannot delete uploaded files");
    }
  }
}
