package io.trainyard.node.weights;

import io.trainyard.contract.encoder.WeightsFile;
import io.trainyard.system.file.Digests;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the files of encoders in a folder by size and hash, under any name. Blocking. */
public record WeightsFolder(Path path) {
  private static final Logger LOG = LoggerFactory.getLogger(WeightsFolder.class);

  /** This reaches the cache of the hub's own clients from the home folder. */
  private static final int MAX_DEPTH = 8;

  /** This ends the search soon if somebody names a whole disk. */
  static final int MAX_ENTRIES = 20_000;

  /** Returns whether a file has exactly the pinned bytes. */
  public static boolean matches(WeightsFile file, Path candidate) throws IOException {
    return Files.size(candidate) == file.bytes()
        && Digests.sha256OfFile(candidate).equals(file.sha256());
  }

  public Optional<Path> find(WeightsFile file) throws IOException {
    for (Path candidate : search(file).candidates) {
      if (Files.isReadable(candidate) && matches(file, candidate)) {
        return Optional.of(candidate);
      }
    }
    return Optional.empty();
  }

  /** Like {@link #find}, but quick, because only the size counts. */
  public boolean seemsToHave(WeightsFile file) throws IOException {
    return !search(file).candidates.isEmpty();
  }

  /** Why {@link #find} has found nothing, as part of a sentence. */
  public String whyNotFound(WeightsFile file) throws IOException {
    if (!Files.isDirectory(path)) {
      return path + " is not a folder on the master's computer";
    }
    Search search = search(file);
    if (!search.candidates.isEmpty()) {
      Path first = search.candidates.get(0);
      return first + (Files.isReadable(first) ? " has a wrong checksum" : " cannot be read");
    }
    return search.entries > MAX_ENTRIES
        ? "%s has more than %d files, too many to search".formatted(path, MAX_ENTRIES)
        : "%s has no complete %s of %s".formatted(path, file.name(), file.repository());
  }

  private Search search(WeightsFile file) throws IOException {
    Search search = new Search(file.bytes());
    if (Files.isDirectory(path)) {
      Files.walkFileTree(path, Set.of(FileVisitOption.FOLLOW_LINKS), MAX_DEPTH, search);
    }
    return search;
  }

  /** Collects the files of one size. */
  private static final class Search extends SimpleFileVisitor<Path> {
    private final long bytes;
    private final List<Path> candidates = new ArrayList<>();
    private int entries;

    Search(long bytes) {
      this.bytes = bytes;
    }

    @Override
    public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
      return count();
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
      if (attributes.isRegularFile() && attributes.size() == bytes) {
        candidates.add(file);
      }
      return count();
    }

    @Override
    public FileVisitResult visitFileFailed(Path file, IOException e) {
      LOG.atDebug().log("The search for weights leaves out {}: {}", file, e.toString());
      return count();
    }

    private FileVisitResult count() {
      return ++entries > MAX_ENTRIES ? FileVisitResult.TERMINATE : FileVisitResult.CONTINUE;
    }
  }
}
