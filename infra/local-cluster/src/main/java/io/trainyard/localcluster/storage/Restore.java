package io.trainyard.localcluster.storage;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.codec.RecordCodec;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.download.Download;
import io.trainyard.contract.internal.file.OwnerOnly;
import io.trainyard.contract.internal.file.PatientFiles;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.LocalSecrets;
import io.trainyard.localcluster.SystemRequirements;
import io.trainyard.localcluster.home.PrivateFolder;
import io.trainyard.localcluster.home.TrainyardHome;
import java.io.EOFException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/** Replaces the data of a home by that of a {@link Backup}, and deletes nothing. Blocking. */
public record Restore(TrainyardHome home, Path file) {
  static final String BEFORE = "before-restore-";
  static final String UNPACKED = "restoring";
  private static final int LONGEST_MANIFEST = 10_000;
  private static final DateTimeFormatter STAMP =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);

  /** Refuses a file that is no backup, is too new, or has no room. */
  public Backup.Manifest check() throws IOException {
    Backup.Manifest manifest = manifest();
    if (manifest.format() > Backup.FORMAT || manifest.protocol() > RecordCodec.NEWEST_PROTOCOL) {
      throw new LocalClusterException(
          "A newer version of Trainyard has made this backup; upgrade first.");
    }
    Backup.requireRoom(home.folder(), manifest.bytes());
    return manifest;
  }

  private Backup.Manifest manifest() {
    try (ZipFile zip = new ZipFile(file.toFile())) {
      ZipEntry entry = zip.getEntry(Backup.MANIFEST);
      if (entry == null) {
        throw new LocalClusterException(
            file + " is no backup of Trainyard. For an export, use `trainyard import`.");
      }
      if (SystemRequirements.isWindows() && zip.getEntry("box-embedded/") == null) {
        throw new LocalClusterException(
            "This is the backup of a cluster, which Windows cannot run. Restore it on Linux or macOS, and bring its runs here with `trainyard export`.");
      }
      return Json.read(
          zip.getInputStream(entry).readNBytes(LONGEST_MANIFEST), Backup.Manifest.class);
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  /** Unpacks and verifies all files beside the data, while Trainyard may still run. */
  public void unpack(Download.Progress progress) throws IOException {
    Copier copier = new Copier(check().bytes(), progress);
    PatientFiles.deleteTree(unpacked());
    PrivateFolder.create(unpacked());
    try (ZipFile zip = new ZipFile(file.toFile())) {
      for (ZipEntry entry : Collections.list(zip.entries())) {
        if (!entry.getName().equals(Backup.MANIFEST)) {
          unpack(zip, entry, copier);
        }
      }
      if (!copier.isComplete()) {
        throw new ZipException("files are missing");
      }
    } catch (IOException | RuntimeException e) {
      PatientFiles.deleteTree(unpacked());
      if (e instanceof ZipException || e instanceof EOFException) {
        throw unreadable(e);
      }
      throw e;
    }
  }

  private void unpack(ZipFile zip, ZipEntry entry, Copier copier) throws IOException {
    String name = entry.getName();
    if (!Backup.covers(name)
        || name.contains("\\")
        || List.of(name.split("/", -1)).contains("..")) {
      throw new ZipException("it has the foreign file " + Words.printable(name));
    }
    Path target = unpacked().resolve(name);
    Files.createDirectories(entry.isDirectory() ? target : target.getParent());
    if (!entry.isDirectory()) {
      try (CheckedInputStream in = new CheckedInputStream(zip.getInputStream(entry), new CRC32());
          FileOutputStream out = new FileOutputStream(target.toFile())) {
        copier.copy(in, out);
        out.getFD().sync();
        if (in.getChecksum().getValue() != entry.getCrc()) {
          throw new ZipException(Words.printable(name) + " is damaged");
        }
      }
      Files.setLastModifiedTime(target, entry.getLastModifiedTime());
    }
  }

  /**
   * Needs a {@link Downtime}, after {@link #unpack}. Ends the sharing, since the backup does not
   * know who has lost access since.
   *
   * @return the folder with what the home had before
   */
  public Path replace(Instant now) throws IOException {
    Path before = Files.createTempDirectory(home.folder(), BEFORE + STAMP.format(now) + "-");
    OwnerOnly.restrict(before);
    LocalSecrets secrets = new LocalSecrets(home);
    boolean shared = secrets.areShared();
    Deque<Move> done = new ArrayDeque<>();
    try {
      moveAll(home.folder(), before, done);
      moveAll(unpacked(), home.folder(), done);
    } catch (IOException e) {
      throw undo(done, before, e);
    }
    secrets.replace(shared);
    PatientFiles.deleteTree(unpacked());
    return before;
  }

  private record Move(Path from, Path to) {}

  private static void moveAll(Path from, Path to, Deque<Move> done) throws IOException {
    for (Path entry : covered(from)) {
      Move move = new Move(entry, to.resolve(entry.getFileName()));
      OwnerOnly.restrict(entry);
      PatientFiles.move(move.from(), move.to());
      done.push(move);
    }
  }

  private LocalClusterException undo(Deque<Move> done, Path before, IOException cause) {
    String failed = "The data cannot be replaced (" + cause + "). ";
    try {
      for (Move move : done) {
        PatientFiles.move(move.to(), move.from());
      }
      PatientFiles.delete(before);
      PatientFiles.deleteTree(unpacked());
      return new LocalClusterException(failed + "Nothing has changed.", cause);
    } catch (IOException e) {
      cause.addSuppressed(e);
      return new LocalClusterException(
          failed + "Look for the former data in " + before + ".", cause);
    }
  }

  private static List<Path> covered(Path folder) throws IOException {
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.filter(entry -> Backup.covers(entry.getFileName().toString())).toList();
    }
  }

  private Path unpacked() {
    return home.folder().resolve(UNPACKED);
  }

  private LocalClusterException unreadable(Exception cause) {
    String why = Files.exists(file) ? cause.getMessage() : "there is no such file";
    return new LocalClusterException(
        file + " cannot be read as a backup (" + why + "). Nothing has changed.", cause);
  }
}
