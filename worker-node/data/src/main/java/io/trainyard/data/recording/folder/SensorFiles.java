package io.trainyard.data.recording.folder;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.archive.Unpacker;
import io.trainyard.data.archive.UntrustedZipFile;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.system.file.PatientFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.zip.ZipEntry;
import org.apache.commons.io.function.IOConsumer;

/** The files of one zip archive, and which of them are sensors. Not thread-safe. */
final class SensorFiles implements Closeable {
  private static final int MAX_OTHERS = 100;

  private final UntrustedZipFile zip;
  private final Path folder;
  private final Predicate<ArchivePath> known;
  private final Map<ArchivePath, ZipEntry> files =
      new TreeMap<>(Comparator.comparing(ArchivePath::whole));
  private final Set<String> others = new HashSet<>();
  private boolean pictures;

  SensorFiles(UntrustedZipFile zip, Path folder, Predicate<ArchivePath> known) {
    this.zip = zip;
    this.folder = folder;
    this.known = known;
  }

  /** Lists the files. Call it once, before all else. */
  void list() throws IOException {
    zip.forEach(this::add);
  }

  String name() {
    return zip.file().name();
  }

  /** Files other than tables and zip files can be too many to keep. */
  private void add(ArchivePath path, ZipEntry entry) {
    pictures |= path.hasEnding() && path.isPicture();
    if (TableArchive.isTable(path) || path.ending().equals("zip")) {
      files.put(path, entry);
    } else if (others.size() < MAX_OTHERS) {
      others.add(path.file());
    }
  }

  boolean hasSensors(boolean expected, boolean despitePictures) throws IOException {
    if (pictures && !expected && !despitePictures) {
      return false;
    }
    if (areSensors(tables(), expected)) {
      return true;
    }
    if (zips().size() <= (expected ? 0 : tables().size())) {
      return false;
    }
    // A damaged zip file is a faulty item, so a few are tried.
    Unpacker unpacker = new Unpacker(name());
    boolean[] found = {false};
    for (ArchivePath path : zips().stream().limit(3).toList()) {
      inside(path, unpacker, inner -> found[0] |= areSensors(inner.tables(), expected));
    }
    return found[0];
  }

  private boolean areSensors(List<ArchivePath> tables, boolean expected) {
    return expected
        ? SensorGroup.of(tables, known).stream().anyMatch(group -> group.named() > 0)
        : tables.stream().anyMatch(known) || SensorGroup.areClear(tables);
  }

  private List<ArchivePath> tables() {
    return files.keySet().stream().filter(TableArchive::isTable).toList();
  }

  List<ArchivePath> zips() {
    return files.keySet().stream().filter(file -> file.ending().equals("zip")).toList();
  }

  List<SensorGroup> groups() {
    return SensorGroup.of(tables(), known).stream().filter(group -> group.named() > 0).toList();
  }

  void reportUnused(List<SensorGroup> groups, List<ArchivePath> zips, Consumer<String> unused) {
    others.forEach(unused);
    Set<ArchivePath> used = new HashSet<>(zips);
    groups.forEach(group -> used.addAll(group.sensors().values()));
    files.keySet().stream()
        .filter(file -> !used.contains(file))
        .forEach(file -> unused.accept(file.file()));
  }

  DatasetFile unpack(ArchivePath path, String outer, Unpacker unpacker, Path copy)
      throws IOException {
    unpacker.unpack(zip, Objects.requireNonNull(files.get(path)), copy);
    return zip.file().unpacked(copy, outer + Words.safe(path.whole()));
  }

  /** Acts on a zip file in this one, or returns why it cannot be opened. */
  Optional<TrainyardException> inside(
      ArchivePath path, Unpacker unpacker, IOConsumer<SensorFiles> action) throws IOException {
    Path copy = Files.createTempFile(folder, "recording-", ".staged");
    try {
      DatasetFile file = unpack(path, "", unpacker, copy);
      UntrustedZipFile opened;
      try {
        opened = UntrustedZipFile.open(file);
      } catch (TrainyardException e) {
        return Optional.of(e);
      }
      try (SensorFiles inner = new SensorFiles(opened, folder, known)) {
        inner.list();
        action.accept(inner);
      }
      return Optional.empty();
    } finally {
      PatientFiles.delete(copy);
    }
  }

  @Override
  public void close() throws IOException {
    zip.close();
  }
}
