package io.trainyard.localcluster.data;

import io.trainyard.system.file.DiskSync;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.ObjLongConsumer;
import java.util.stream.Stream;

/**
 * Copies folders with all their content, syncs them and measures their size. Never follows links.
 */
public final class FileTree {
  private FileTree() {}

  /** Keeps the times of the files. Does nothing if there is no such folder. */
  public static void copy(Path root, Path target) throws IOException {
    if (Files.exists(root)) {
      Files.createDirectories(target.resolve("..").normalize());
      for (Path path : list(root)) {
        Files.copy(
            path,
            target.resolve(root.relativize(path)),
            StandardCopyOption.COPY_ATTRIBUTES,
            LinkOption.NOFOLLOW_LINKS);
      }
    }
  }

  /** Returns once all files and their names are on the disk. */
  public static void sync(Path root) throws IOException {
    for (Path path : list(root)) {
      if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
        DiskSync.folder(path);
      } else if (Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)) {
        DiskSync.file(path);
      }
    }
  }

  /** Lists all files and folders, each folder before its content. */
  private static List<Path> list(Path root) throws IOException {
    try (Stream<Path> paths = Files.walk(root)) {
      return paths.toList();
    }
  }

  public static long size(Path root) throws IOException {
    LongAdder sum = new LongAdder();
    forEachFile(root, (file, bytes) -> sum.add(bytes));
    return sum.sum();
  }

  /** Passes on each file with its size in bytes. Skips files that are deleted meanwhile. */
  public static void forEachFile(Path root, ObjLongConsumer<Path> action) throws IOException {
    if (Files.exists(root)) {
      Files.walkFileTree(root, sizes(action));
    }
  }

  private static SimpleFileVisitor<Path> sizes(ObjLongConsumer<Path> action) {
    return new SimpleFileVisitor<>() {
      @Override
      public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
        action.accept(file, attributes.size());
        return FileVisitResult.CONTINUE;
      }

      @Override
      public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
        if (failure instanceof NoSuchFileException) {
          return FileVisitResult.CONTINUE;
        }
        throw failure;
      }
    };
  }
}
