package io.trainyard.localcluster.storage;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.codec.RecordCodec;
import io.trainyard.contract.codec.Words;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.NothingChangedException;
import io.trainyard.localcluster.data.FileTree;
import io.trainyard.localcluster.home.PrivateFolder;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.install.SystemRequirements;
import io.trainyard.localcluster.storage.BackupSource.Entry;
import io.trainyard.system.download.Download;
import io.trainyard.system.file.OwnerOnly;
import io.trainyard.system.file.PatientFiles;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import java.util.zip.ZipException;

/**
 * Replaces the data of a home by that of a {@link Backup}, and deletes nothing. Blocking.
 *
 * @param file a ZIP file, a folder, or the manifest in a folder
 */
public record Restore(TrainyardHome home, Path file) {
  static final String BEFORE = "before-restore-";
  static final String UNPACKED = "restoring";
  private static final int MAX_MANIFEST_BYTES = 10_000;
  private static final DateTimeFormatter STAMP =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);

  /**
   * What the user is told first.
   *
   * @param bytes that the restored data takes on the disk
   */
  public record Summary(Instant createdAt, long bytes) {}

  private record Content(Backup.Manifest manifest, List<Entry> entries) {
    long bytes() {
      return sum(entries, entry -> !HomeStorage.isSparse(entry.name()));
    }
  }

  static Path unpacked(TrainyardHome home) {
    return home.folder().resolve(UNPACKED);
  }

  /** Refuses what is no backup, is incomplete or too new, or has no room. */
  public Summary check() throws IOException {
    try (BackupSource source = open()) {
      Content content = read(source);
      Backup.requireRoom(home.folder(), content.bytes());
      return new Summary(content.manifest().createdAt(), content.bytes());
    }
  }

  /** Unpacks and verifies all files beside the data, while Trainyard may still run. */
  public Job job(Instant now, Download.Progress progress) {
    String former = BEFORE + STAMP.format(now) + "-" + Backup.uniqueNumber();
    RestoreCommit commit = new RestoreCommit(former);
    return new Job(() -> unpack(progress), commit.moveAside(home), commit);
  }

  private void unpack(Download.Progress progress) throws IOException {
    try (BackupSource source = open()) {
      Content content = read(source);
      PatientFiles.deleteTree(unpacked(home));
      Backup.requireRoom(home.folder(), content.bytes());
      PrivateFolder.create(unpacked(home));
      writeFiles(content, new Copier(content.bytes(), progress));
    } catch (ZipException | EOFException e) {
      throw unreadable(e);
    }
  }

  /** Writes and verifies all files, and returns once they are on the disk. */
  private void writeFiles(Content content, Copier copier) throws IOException {
    Path folder = unpacked(home);
    Backup.Manifest manifest = content.manifest();
    long checksum = 0;
    for (Entry entry : content.entries()) {
      Path target = folder.resolve(entry.name());
      Files.createDirectories(entry.folder() ? target : target.getParent());
      checksum += entry.folder() ? 0 : write(entry, target, manifest, copier);
    }
    if (manifest.checksum() != null && manifest.checksum() != checksum) {
      throw new ZipException("its files have changed since it was made");
    }
    for (String name : Backup.ROOTS) {
      if (Files.exists(folder.resolve(name))) {
        OwnerOnly.restrict(folder.resolve(name));
      }
    }
    FileTree.sync(folder);
  }

  private static long write(Entry entry, Path target, Backup.Manifest manifest, Copier copier)
      throws IOException {
    long crc;
    try (InputStream in = entry.content().open();
        RandomAccessFile out = new RandomAccessFile(target.toFile(), "rw")) {
      Copier.Target sparse = (bytes, from, count) -> writeSparsely(out, bytes, from, count);
      crc = copier.copy(entry.name(), entry.bytes(), in, sparse);
      out.setLength(out.getFilePointer());
    }
    if (entry.crc().orElse(crc) != crc) {
      throw new ZipException(Words.printable(entry.name()) + " is damaged");
    }
    // The garbage collection of blobs uses these times, which other programs may have changed.
    Files.setLastModifiedTime(
        target, Collections.min(List.of(entry.time(), FileTime.from(manifest.createdAt()))));
    return crc;
  }

  /** Skips the zeros at the end, so that what Kafka and Cassandra allocate ahead takes no space. */
  private static void writeSparsely(RandomAccessFile out, byte[] bytes, int from, int count)
      throws IOException {
    int used = count;
    while (used > 0 && bytes[from + used - 1] == 0) {
      used--;
    }
    out.write(bytes, from, used);
    out.seek(out.getFilePointer() + count - used);
  }

  private BackupSource open() {
    try {
      return BackupSource.open(file);
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  private Content read(BackupSource source) {
    try {
      requireApart(source);
      List<Entry> all = source.entries();
      Backup.Manifest manifest = manifest(all);
      List<Entry> rest = all.stream().filter(Predicate.not(Restore::isManifest)).toList();
      List<Entry> own = rest.stream().filter(e -> !BackupSource.isClutter(e.name())).toList();
      requireUsable(own);
      // Version 0.5.0 has also backed up the clutter of a home.
      long expected = manifest.bytes();
      if (expected != sum(own, any -> true)
          && expected != sum(rest, e -> Backup.covers(e.name()))) {
        boolean larger = sum(own, any -> true) > expected;
        throw new ZipException(larger ? "its files are larger than it says" : "files are missing");
      }
      return new Content(manifest, own);
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  /** The restore would move or delete the very files that it reads. */
  private void requireApart(BackupSource source) throws IOException {
    Path own = home.folder().toRealPath();
    if (file.toRealPath().startsWith(own.resolve(UNPACKED))
        || (source instanceof BackupFolder folder && folder.root().equals(own))) {
      throw new LocalClusterException(
          "A backup does not belong into " + home.folder() + "; move it to another folder.");
    }
  }

  private Backup.Manifest manifest(List<Entry> all) throws IOException {
    Entry entry = all.stream().filter(Restore::isManifest).findFirst().orElseThrow(this::noBackup);
    try (InputStream in = entry.content().open()) {
      Backup.Manifest found = Json.read(in.readNBytes(MAX_MANIFEST_BYTES), Backup.Manifest.class);
      if (found.format() > Backup.FORMAT || found.protocol() > RecordCodec.PROTOCOL) {
        throw new LocalClusterException(
            "A newer version of Trainyard has made this backup; upgrade first.");
      }
      return found;
    }
  }

  private static boolean isManifest(Entry entry) {
    return entry.name().equals(Backup.MANIFEST);
  }

  private static void requireUsable(List<Entry> entries) throws ZipException {
    for (Entry entry : entries) {
      if (!Backup.covers(entry.name()) || List.of(entry.name().split("/", -1)).contains("..")) {
        throw new ZipException("it has the foreign file " + Words.printable(entry.name()));
      }
    }
    if (SystemRequirements.isWindows()
        && entries.stream().noneMatch(entry -> entry.name().startsWith("box-embedded"))) {
      throw new LocalClusterException(
          "This is the backup of a cluster, which Windows cannot run. Restore it on Linux or macOS, and bring its runs here with `trainyard export`.");
    }
  }

  private static long sum(List<Entry> entries, Predicate<Entry> counted) {
    return entries.stream().filter(counted).mapToLong(Entry::bytes).sum();
  }

  private LocalClusterException noBackup() {
    return new NothingChangedException(
        "%s is no backup of Trainyard: it has no %s. For an export, use `trainyard import`."
            .formatted(file, Backup.MANIFEST),
        null);
  }

  private LocalClusterException unreadable(Exception cause) {
    String why = Files.exists(file) ? cause.getMessage() : "there is no such file";
    return new NothingChangedException(file + " cannot be read as a backup (" + why + ").", cause);
  }
}
