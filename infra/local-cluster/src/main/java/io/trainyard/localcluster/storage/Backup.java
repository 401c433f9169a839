package io.trainyard.localcluster.storage;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.codec.RecordCodec;
import io.trainyard.contract.download.Download;
import io.trainyard.contract.internal.file.OwnerOnly;
import io.trainyard.contract.internal.file.PatientFiles;
import io.trainyard.localcluster.ByteSize;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.Topology;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.mode.HomeMode;
import java.io.BufferedOutputStream;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Copies a home into a ZIP file, without what a start creates or fetches again. Blocking. */
public record Backup(TrainyardHome home) {
  /** The first entry. */
  static final String MANIFEST = "trainyard-backup.json";

  static final int FORMAT = 1;

  /**
   * By their paths in the home. All else stays out: files of the user's own, and the access token
   * and the sharing, so that a restore lets nobody back in.
   */
  private static final Pattern INCLUDED =
      Pattern.compile("box-(embedded|default|full)(/.*)?|desktop\\.json");

  private static final Pattern EXCLUDED =
      Pattern.compile("box-\\w+/((log|scratch)(/.*)?|(processes|shared)\\.json)");

  /**
   * What a restore must know first.
   *
   * @param protocol the newest that the version which has written the data knows
   * @param bytes of all files before they were compressed
   */
  public record Manifest(int format, int protocol, Instant createdAt, long bytes) {}

  static boolean covers(String path) {
    return INCLUDED.matcher(path).matches() && !EXCLUDED.matcher(path).matches();
  }

  /** Before compression. Roughly, while Trainyard runs. */
  public long bytes() throws IOException {
    return bytes(file -> !HomeStorage.isSparse(file));
  }

  private long bytes(Predicate<Path> counted) throws IOException {
    return entries().stream()
        .filter(Files::isRegularFile)
        .filter(counted)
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
      throw new LocalClusterException(
          "This needs %s on the disk of %s, and only %s are free."
              .formatted(ByteSize.text(bytes), folder, ByteSize.text(free)));
    }
  }

  /**
   * Needs a {@link Downtime}. The file has secrets, so only its owner can read it. An interrupt
   * cancels.
   */
  public void write(Path file, Instant now, Download.Progress progress) throws IOException {
    Path part =
        Files.createTempFile(file.toAbsolutePath().getParent(), file.getFileName() + ".", ".part");
    try {
      OwnerOnly.restrict(part);
      try (FileOutputStream out = new FileOutputStream(part.toFile());
          ZipOutputStream zip = new ZipOutputStream(new BufferedOutputStream(out))) {
        writeEntries(
            zip,
            new Manifest(FORMAT, RecordCodec.NEWEST_PROTOCOL, now, bytes(any -> true)),
            progress);
        zip.finish();
        zip.flush();
        out.getFD().sync();
      }
      PatientFiles.move(part, file, StandardCopyOption.REPLACE_EXISTING);
    } finally {
      PatientFiles.delete(part);
    }
  }

  private void writeEntries(ZipOutputStream zip, Manifest manifest, Download.Progress progress)
      throws IOException {
    zip.setLevel(Deflater.BEST_SPEED);
    zip.putNextEntry(new ZipEntry(MANIFEST));
    zip.write(Json.bytes(manifest));
    Copier copier = new Copier(manifest.bytes(), progress);
    for (Path path : entries()) {
      boolean folder = Files.isDirectory(path);
      ZipEntry entry = new ZipEntry(nameOf(path) + (folder ? "/" : ""));
      // The garbage collection goes by these times.
      zip.putNextEntry(entry.setLastModifiedTime(Files.getLastModifiedTime(path)));
      if (!folder) {
        try (InputStream in = Files.newInputStream(path)) {
          copier.copy(in, zip);
        }
      }
    }
  }

  private List<Path> entries() throws IOException {
    List<Path> all = new ArrayList<>();
    addEntries(home.folder(), all);
    return all;
  }

  private void addEntries(Path folder, List<Path> all) throws IOException {
    try (Stream<Path> entries = Files.list(folder)) {
      for (Path entry : entries.filter(path -> covers(nameOf(path))).sorted().toList()) {
        all.add(entry);
        if (Files.isDirectory(entry)) {
          addEntries(entry, all);
        }
      }
    }
  }

  private String nameOf(Path path) {
    return home.folder().relativize(path).toString().replace(File.separatorChar, '/');
  }
}
