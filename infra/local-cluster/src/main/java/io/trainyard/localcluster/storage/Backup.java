package io.trainyard.localcluster.storage;

import io.trainyard.contract.codec.DataFormat;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.codec.RecordCodec;
import io.trainyard.contract.internal.text.NumberFormats;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.NothingChangedException;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.mode.HomeMode;
import io.trainyard.system.download.Download;
import io.trainyard.system.file.OwnerOnly;
import java.io.BufferedOutputStream;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;

/** Copies a home into a ZIP file, without what a start creates or fetches again. Blocking. */
public record Backup(TrainyardHome home) {
  static final String MANIFEST = "trainyard-backup.json";

  static final int FORMAT = DataFormat.CURRENT;

  /**
   * The entries of the home that a backup contains. The user's own files, the access token and the
   * sharing stay out, so that a restore gives nobody their access back.
   */
  static final List<String> ROOTS =
      List.of("box-embedded", "box-default", "box-full", "desktop.json");

  private static final Pattern EXCLUDED =
      Pattern.compile("box-\\w+/((log|scratch)(/.*)?|(processes|shared)\\.json)");

  /**
   * What a restore must know first.
   *
   * @param protocol the newest that the version which has written the data knows
   * @param bytes of all files before they were compressed
   * @param checksum the sum of the CRC-32 of all files, which outlives unpacking; null in 0.5.0
   */
  public record Manifest(
      int format, int protocol, Instant createdAt, long bytes, @Nullable Long checksum) {}

  static boolean covers(String path) {
    return ROOTS.contains(path.split("/", 2)[0]) && !EXCLUDED.matcher(path).matches();
  }

  /** Returns the size before compression, which is only rough while Trainyard runs. */
  public long bytes() throws IOException {
    return entries().stream()
        .filter(Files::isRegularFile)
        .filter(file -> !HomeStorage.isSparse(file.toString()))
        .mapToLong(file -> file.toFile().length())
        .sum();
  }

  /** Refuses what {@link #write} would fail on, before anything stops. */
  public void check(Path file) throws IOException {
    Path folder = Objects.requireNonNull(file.toAbsolutePath().normalize().getParent());
    if (Topology.withOwnData().stream().noneMatch(HomeMode.of(home)::hasData)) {
      throw new LocalClusterException("There is no data in " + home.folder() + " yet.");
    }
    if (!Files.isDirectory(folder) || !Files.isWritable(folder) || Files.isDirectory(file)) {
      throw new LocalClusterException(
          file + " cannot be written; name a file in a folder of your own.");
    }
    if (folder.toRealPath().startsWith(home.folder().toRealPath())) {
      throw new LocalClusterException(
          "A backup does not belong into "
              + home.folder()
              + "; choose another folder, best on another disk.");
    }
    requireRoom(folder, bytes());
  }

  static void requireRoom(Path folder, long bytes) throws IOException {
    long free = Files.getFileStore(folder).getUsableSpace();
    if (free < bytes) {
      throw new NothingChangedException(
          "This needs %s on the disk of %s, and only %s are free."
              .formatted(
                  NumberFormats.ENGLISH.bytes(bytes), folder, NumberFormats.ENGLISH.bytes(free)),
          null);
    }
  }

  /**
   * The file has secrets, so only its owner can read it. An interrupt cancels.
   *
   * @param warnings receives a sentence if the disk cannot keep others from reading it
   */
  public Job job(Path file, Instant now, Download.Progress progress, Consumer<String> warnings) {
    Path target = file.toAbsolutePath();
    Path part = Path.of(target + "." + uniqueNumber() + ".part");
    return new Job(
        () -> {
          if (!OwnerOnly.create(part)) {
            warnings.accept(
                "The disk of %s keeps no permissions, so all who can open that folder can read the backup."
                    .formatted(target.getParent()));
          }
        },
        List.of(() -> write(part, now, progress)),
        new BackupCommit(part.toString(), target.toString()));
  }

  static int uniqueNumber() {
    return ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE);
  }

  private void write(Path part, Instant now, Download.Progress progress) throws IOException {
    try (FileOutputStream out = new FileOutputStream(part.toFile());
        ZipOutputStream zip = new ZipOutputStream(new BufferedOutputStream(out))) {
      zip.setLevel(Deflater.BEST_SPEED);
      Copier copier = new Copier(bytes(), progress);
      long checksum = writeEntries(zip, copier);
      zip.putNextEntry(new ZipEntry(MANIFEST));
      zip.write(
          Json.bytes(new Manifest(FORMAT, RecordCodec.PROTOCOL, now, copier.copied(), checksum)));
      zip.finish();
      zip.flush();
      out.getFD().sync();
    }
  }

  private long writeEntries(ZipOutputStream zip, Copier copier) throws IOException {
    long checksum = 0;
    for (Path path : entries()) {
      boolean folder = Files.isDirectory(path);
      ZipEntry entry = new ZipEntry(nameOf(path) + (folder ? "/" : ""));
      // The garbage collection of blobs uses these times.
      zip.putNextEntry(entry.setLastModifiedTime(Files.getLastModifiedTime(path)));
      if (!folder) {
        try (InputStream in = Files.newInputStream(path)) {
          checksum += copier.copy(entry.getName(), Files.size(path), in, zip::write);
        }
      }
    }
    return checksum;
  }

  private List<Path> entries() throws IOException {
    List<Path> all = new ArrayList<>();
    addEntries(home.folder(), all);
    return all;
  }

  private void addEntries(Path folder, List<Path> all) throws IOException {
    try (Stream<Path> entries = Files.list(folder)) {
      for (Path entry : entries.filter(this::isBackedUp).sorted().toList()) {
        all.add(entry);
        if (Files.isDirectory(entry)) {
          addEntries(entry, all);
        }
      }
    }
  }

  private boolean isBackedUp(Path path) {
    return covers(nameOf(path)) && !BackupSource.isClutter(nameOf(path));
  }

  private String nameOf(Path path) {
    return home.folder().relativize(path).toString().replace(File.separatorChar, '/');
  }
}
