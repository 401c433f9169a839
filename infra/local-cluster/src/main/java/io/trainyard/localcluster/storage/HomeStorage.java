package io.trainyard.localcluster.storage;

import io.trainyard.contract.cluster.StorageReport;
import io.trainyard.localcluster.Service;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.data.FileTree;
import io.trainyard.localcluster.data.LocalClusterFolder;
import io.trainyard.localcluster.home.ClusterFile;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.mode.HomeMode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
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

  /** The names of unfinished downloads and copies, and of their locks. */
  private static final Pattern IN_USE = Pattern.compile(".*\\.(part|copy|lock|tmp)");

  /** Cassandra's keys, indexes and checksums add less than this fraction. */
  private static final double MAX_OVERHEAD = 0.01;

  private static final long MAX_FIXED_OVERHEAD = 1_000_000;

  /** The kinds of files. Without a running master, all current data counts as DATABASES. */
  public enum Part {
    DATASETS,
    MODELS,
    CHECKPOINTS,
    ENCODERS,
    UNUSED_ENCODERS,
    DELETED,
    COMMIT_LOG,
    DATABASES,
    COPIES,
    OLD_DATA,
    PROGRAM;

    /** Returns whether it can be fetched again. */
    public boolean canBeFreed() {
      return this == UNUSED_ENCODERS || this == COPIES;
    }
  }

  public record Sizes(Map<Part, Long> parts) {
    public long total() {
      return parts.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Returns the bytes of the {@link FormerData}. */
    public long former() {
      return parts.getOrDefault(Part.OLD_DATA, 0L);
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
      addStored(stored, parts);
    }
    FormerData former = new FormerData(home);
    long data =
        Topology.withOwnData().stream()
            .mapToLong(topology -> bytesOf(LocalClusterFolder.of(home, topology).data()))
            .sum();
    parts.put(Part.DATABASES, data - bytesOf(former.databases()) - new Sizes(parts).total());
    parts.put(Part.COPIES, bytesOf(copies()));
    parts.put(Part.OLD_DATA, bytesOf(former.folders()));
    parts.put(Part.PROGRAM, bytesOf(home.folder().toRealPath()) - new Sizes(parts).total());
    parts.values().removeIf(bytes -> bytes <= 0);
    return new Sizes(parts);
  }

  private void addStored(StorageReport stored, Map<Part, Long> parts) throws IOException {
    parts.put(Part.DATASETS, stored.datasetBytes());
    parts.put(Part.MODELS, stored.modelBytes());
    parts.put(Part.CHECKPOINTS, stored.checkpointBytes());
    parts.put(Part.ENCODERS, stored.encoderBytes());
    parts.put(Part.UNUSED_ENCODERS, stored.unusedEncoderBytes());
    parts.put(Part.DELETED, stored.deletedBytes());
    addCassandraExcess(running(), parts);
  }

  /**
   * Adds what Cassandra keeps beyond the blobs that exist: deleted ones, which stay in its files
   * until a compaction, and the recent writes in its commit log.
   */
  private void addCassandraExcess(Topology topology, Map<Part, Long> parts) throws IOException {
    long table = cassandraBytes(topology, "blob_parts-");
    long log = cassandraBytes(topology, "commitlog");
    long excess = table - new Sizes(parts).total() * topology.replicationFactor();
    if (excess > MAX_OVERHEAD * table + MAX_FIXED_OVERHEAD) {
      parts.merge(Part.DELETED, excess, Long::sum);
    }
    // The newest blobs are only in the commit log, and must not count twice.
    parts.put(Part.COMMIT_LOG, Math.max(0, log + Math.min(0, excess)));
  }

  private long cassandraBytes(Topology topology, String folderPrefix) throws IOException {
    LongAdder sum = new LongAdder();
    for (int number = 1; number <= topology.cassandraNodes(); number++) {
      Path node =
          LocalClusterFolder.of(home, topology).data(new Service(ServiceKind.CASSANDRA, number));
      FileTree.forEachFile(
          node,
          (file, bytes) -> {
            String folder = file.getName(file.getNameCount() - 2).toString();
            sum.add(folder.startsWith(folderPrefix) ? bytes : 0);
          });
    }
    return sum.sum();
  }

  /** The master reports only on the data that it runs on, and a home may have other data too. */
  private Topology running() throws IOException {
    String name =
        Files.exists(home.clusterFile()) ? ClusterFile.read(home.clusterFile()).topology() : "";
    return Topology.withOwnData().stream()
        .filter(topology -> topology.name().equals(name))
        .findFirst()
        .orElseGet(HomeMode.of(home)::topology);
  }

  /** Until it stops in order, Kafka gives each index 10 MB, which take almost no space. */
  static boolean isSparse(String file) {
    return file.endsWith(".index") || file.endsWith(".timeindex");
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

  public static long bytesOf(Collection<Path> roots) {
    return roots.stream().mapToLong(HomeStorage::bytesOf).sum();
  }

  /** Returns the size of a file or a folder, or 0 if it is missing. Follows no link. */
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
        visitor.accept(path, isSparse(path.toString()) ? 0 : attributes.size());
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
