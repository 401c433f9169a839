package io.trainyard.localcluster.storage;

import io.trainyard.contract.cluster.StorageReport;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.data.LocalClusterFolder;
import io.trainyard.localcluster.home.TrainyardHome;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What takes the space in a home. Blocking. */
public record HomeStorage(TrainyardHome home) {
  private static final Logger LOG = LoggerFactory.getLogger(HomeStorage.class);
  private static final List<String> COPIES =
      List.of("cache/weights", "cache/mnist", "joined/chunks", "joined/cache/weights");

  /** Of unfinished downloads and copies, and their locks. */
  private static final Pattern IN_USE = Pattern.compile(".*\\.(part|copy|lock|tmp)");

  /** The kinds of files. Only a running master can tell the first five from the sixth. */
  public enum Part {
    DATASETS,
    MODELS,
    CHECKPOINTS,
    ENCODERS,
    UNUSED_ENCODERS,
    DATABASES,
    COPIES,
    OLD_DATA,
    PROGRAM;

    /** Whether it can be fetched again. */
    public boolean canBeFreed() {
      return this == UNUSED_ENCODERS || this == COPIES;
    }
  }

  /** The bytes of each part that has any. */
  public record Sizes(Map<Part, Long> parts) {
    public long total() {
      return parts.values().stream().mapToLong(Long::longValue).sum();
    }

    public long freeable() {
      return parts.entrySet().stream()
          .filter(part -> part.getKey().canBeFreed())
          .mapToLong(Map.Entry::getValue)
          .sum();
    }
  }

  /** Takes the report of this home's master, if that runs. */
  public Sizes measure(@Nullable StorageReport stored) throws IOException {
    Map<Part, Long> parts = new EnumMap<>(Part.class);
    if (stored != null) {
      parts.putAll(
          Map.of(
              Part.DATASETS,
              stored.datasetBytes(),
              Part.MODELS,
              stored.modelBytes(),
              Part.CHECKPOINTS,
              stored.checkpointBytes(),
              Part.ENCODERS,
              stored.encoderBytes(),
              Part.UNUSED_ENCODERS,
              stored.unusedEncoderBytes()));
    }
    long data =
        Topology.withOwnData().stream()
            .mapToLong(topology -> bytesOf(LocalClusterFolder.of(home, topology).data()))
            .sum();
    parts.put(Part.DATABASES, data - new Sizes(parts).total());
    parts.put(Part.COPIES, copies().stream().mapToLong(HomeStorage::bytesOf).sum());
    try (Stream<Path> entries = Files.list(home.folder())) {
      parts.put(
          Part.OLD_DATA, entries.filter(HomeStorage::isOld).mapToLong(HomeStorage::bytesOf).sum());
    }
    parts.put(Part.PROGRAM, bytesOf(home.folder().toRealPath()) - new Sizes(parts).total());
    parts.values().removeIf(bytes -> bytes <= 0);
    return new Sizes(parts);
  }

  /** Data that a start or a restore has moved aside. Only the user deletes it. */
  static boolean isOld(Path entry) {
    String name = entry.getFileName().toString();
    return name.matches("box-.*\\.old-.*")
        || name.startsWith(Restore.BEFORE)
        || name.equals(Restore.UNPACKED);
  }

  /** A running Kafka gives each index a length of 10 MB, which takes almost no space. */
  static boolean isSparse(Path file) {
    return file.toString().endsWith(".index") || file.toString().endsWith(".timeindex");
  }

  /** What restores have moved aside, or left unfinished. */
  public List<Path> leftByRestores() throws IOException {
    try (Stream<Path> entries = Files.list(home.folder())) {
      return entries
          .filter(entry -> isOld(entry) && !entry.getFileName().toString().startsWith("box-"))
          .sorted()
          .toList();
    }
  }

  /** Deletes the {@link Part#COPIES}. Windows keeps those that a node has open. */
  public void deleteCopies() throws IOException {
    for (Path copy : copies()) {
      try {
        Files.deleteIfExists(copy);
      } catch (FileSystemException e) {
        LOG.atInfo().log("{} stays: {}", copy, e.toString());
      }
    }
  }

  private Set<Path> copies() throws IOException {
    Set<Path> files = new HashSet<>();
    for (String name : COPIES) {
      Path folder = home.folder().resolve(name);
      if (Files.isDirectory(folder)) {
        walk(folder.toRealPath(), (file, bytes) -> files.add(file));
      }
    }
    files.removeIf(file -> IN_USE.matcher(file.toString()).matches());
    return files;
  }

  /** Of a file, or of all files in a folder; 0 if it is missing. Follows no link. */
  public static long bytesOf(Path root) {
    AtomicLong sum = new AtomicLong();
    walk(root, (file, bytes) -> sum.addAndGet(bytes));
    return sum.get();
  }

  /** Services delete files meanwhile, so it leaves out what it cannot read. */
  private static void walk(Path path, BiConsumer<Path, Long> visitor) {
    try {
      BasicFileAttributes attributes =
          Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
      if (attributes.isRegularFile()) {
        visitor.accept(path, isSparse(path) ? 0 : attributes.size());
      } else if (attributes.isDirectory()) {
        try (Stream<Path> entries = Files.list(path)) {
          entries.forEach(entry -> walk(entry, visitor));
        }
      }
    } catch (IOException | UncheckedIOException e) {
      LOG.atTrace().setCause(e).log("{} is not counted", path);
    }
  }
}
