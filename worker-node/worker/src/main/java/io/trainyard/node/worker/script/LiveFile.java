package io.trainyard.node.worker.script;

import io.trainyard.contract.script.ScriptLimits;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * A file of a running script, which can change it, or put a link in the place of any part of its
 * path, at any time. The worker reads it from outside the sandbox, so it must follow no link.
 *
 * @param path from the workspace, with slashes
 */
record LiveFile(Path workspace, String path) {
  /** Where open files cannot be listed, a file counts as complete after this time. */
  private static final Duration QUIET = Duration.ofSeconds(5);

  private static final Set<OpenOption> READING =
      Set.of(StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS);

  /**
   * Copies it with its time. Returns false if it is being written, or is no longer a plain file.
   */
  boolean copyTo(Path copy) throws IOException {
    try {
      BasicFileAttributes before = attributes();
      if (!before.isRegularFile()
          || before.size() > ScriptLimits.MAX_FILE_BYTES
          || isBeingWritten(before)) {
        return false;
      }
      long copied;
      try (SeekableByteChannel in = open();
          FileChannel out =
              FileChannel.open(
                  copy,
                  StandardOpenOption.CREATE,
                  StandardOpenOption.TRUNCATE_EXISTING,
                  StandardOpenOption.WRITE)) {
        copied = out.transferFrom(in, 0, before.size());
      }
      Files.setLastModifiedTime(copy, before.lastModifiedTime());
      BasicFileAttributes after = attributes();
      return copied == before.size()
          && copied == after.size()
          && after.lastModifiedTime().equals(before.lastModifiedTime())
          && Objects.equals(after.fileKey(), before.fileKey());
    } catch (FileSystemException changedMeanwhile) {
      return false;
    }
  }

  private BasicFileAttributes attributes() throws IOException {
    return Files.readAttributes(
        workspace.resolve(path), BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
  }

  /** A system without secure streams has no sandbox either, which a link could get around. */
  private SeekableByteChannel open() throws IOException {
    try (DirectoryStream<Path> root = Files.newDirectoryStream(workspace)) {
      return root instanceof SecureDirectoryStream<Path> secure
          ? open(secure, Path.of(path))
          : Files.newByteChannel(workspace.resolve(path), READING);
    }
  }

  private static SeekableByteChannel open(SecureDirectoryStream<Path> folder, Path rest)
      throws IOException {
    if (rest.getNameCount() == 1) {
      return folder.newByteChannel(rest, READING);
    }
    try (var inner = folder.newDirectoryStream(rest.getName(0), LinkOption.NOFOLLOW_LINKS)) {
      return open(inner, rest.subpath(1, rest.getNameCount()));
    }
  }

  /** The processes of the script are the only descendants of the worker. */
  private static boolean isBeingWritten(BasicFileAttributes file) throws IOException {
    boolean known = Files.isDirectory(Path.of("/proc/self/fd"));
    for (ProcessHandle process :
        known ? ProcessHandle.current().descendants().toList() : List.<ProcessHandle>of()) {
      try (var descriptors = Files.newDirectoryStream(Path.of("/proc/" + process.pid() + "/fd"))) {
        for (Path descriptor : descriptors) {
          if (writes(descriptor, file)) {
            return true;
          }
        }
      } catch (FileSystemException | DirectoryIteratorException endedOrHidden) {
        known &= !process.isAlive();
      }
    }
    return !known && file.lastModifiedTime().toInstant().plus(QUIET).isAfter(Instant.now());
  }

  private static boolean writes(Path descriptor, BasicFileAttributes file) throws IOException {
    try {
      Object key = Files.readAttributes(descriptor, BasicFileAttributes.class).fileKey();
      // The permissions of such a link say how the file was opened.
      return Objects.equals(key, file.fileKey())
          && Files.getPosixFilePermissions(descriptor, LinkOption.NOFOLLOW_LINKS)
              .contains(PosixFilePermission.OWNER_WRITE);
    } catch (NoSuchFileException closed) {
      return false;
    }
  }
}
