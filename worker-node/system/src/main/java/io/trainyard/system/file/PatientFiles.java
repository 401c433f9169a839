package io.trainyard.system.file;

import java.io.File;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/**
 * Moves and deletes as {@link Files} does. Windows refuses both while a virus scanner, OneDrive or
 * a reader has the file open, and does not tell when that ends, so there they are tried for 5 s.
 */
public final class PatientFiles {
  private static final boolean WINDOWS = File.separatorChar == '\\';
  private static final long FIRST_PAUSE_MILLIS = 10;
  private static final long LAST_PAUSE_MILLIS = 2560;

  /** After this pause, the file may be one that this process has mapped and no longer uses. */
  private static final long COLLECT_MILLIS = 160;

  private PatientFiles() {}

  /** One attempt to change a file. */
  public interface Change<T> {
    T make() throws IOException;
  }

  public static Path move(Path from, Path to, CopyOption... options) throws IOException {
    return make(() -> Files.move(from, to, options));
  }

  /** Returns whether it existed. */
  public static boolean delete(Path path) throws IOException {
    return make(() -> {
      try {
        return Files.deleteIfExists(path);
      } catch (AccessDeniedException e) {
        if (WINDOWS && Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
          // Java's class archives and the folders of OneDrive are read-only.
          Files.setAttribute(path, "dos:readonly", false, LinkOption.NOFOLLOW_LINKS);
        }
        throw e;
      }
    });
  }

  /** Deletes a folder with all its content, if it exists. Never follows links. */
  public static void deleteTree(Path root) throws IOException {
    if (Files.isDirectory(root, LinkOption.NOFOLLOW_LINKS) && !isJunction(root)) {
      try (DirectoryStream<Path> content = Files.newDirectoryStream(root)) {
        for (Path path : content) {
          deleteTree(path);
        }
      }
    }
    delete(root);
  }

  /** A junction is a link of Windows that Java takes for a folder. */
  private static boolean isJunction(Path folder) throws IOException {
    return WINDOWS
        && Files.readAttributes(folder, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
            .isOther();
  }

  /** Repeats any change, such as one that needs a lock which it must not hold during the pauses. */
  public static <T> T make(Change<T> change) throws IOException {
    return WINDOWS ? repeat(change, PatientFiles::pause) : change.make();
  }

  static <T> T repeat(Change<T> change, LongConsumer pause) throws IOException {
    for (long millis = FIRST_PAUSE_MILLIS; ; millis *= 2) {
      try {
        return change.make();
      } catch (FileSystemException e) {
        if (millis > LAST_PAUSE_MILLIS || !mayBeInUse(e)) {
          throw e;
        }
        pause.accept(millis);
      }
    }
  }

  /** A sharing violation has no class of its own. A deleted file stays listed while it is open. */
  private static boolean mayBeInUse(FileSystemException e) {
    return e.getClass() == FileSystemException.class
        || e instanceof AccessDeniedException
        || e instanceof DirectoryNotEmptyException;
  }

  private static void pause(long millis) {
    if (millis == COLLECT_MILLIS) {
      System.gc();
    }
    new CompletableFuture<>().completeOnTimeout(millis, millis, TimeUnit.MILLISECONDS).join();
  }
}
