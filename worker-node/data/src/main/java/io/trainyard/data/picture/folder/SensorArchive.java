package io.trainyard.data.picture.folder;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.staging.DatasetFile;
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
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;

/**
 * An untrusted zip archive in which a recording is a folder or a zip file with a table for each
 * sensor, as the apps of phones export it. Not thread-safe.
 */
public final class SensorArchive implements Closeable {
  private static final int MAX_OTHERS = 100;

  private final UntrustedZipFile zip;
  private final Path folder;
  private final Predicate<ArchivePath> known;
  private final Map<ArchivePath, ZipEntry> files =
      new TreeMap<>(Comparator.comparing(ArchivePath::whole));
  private final Set<String> others = new HashSet<>();
  private boolean pictures;

  /** Receives the recordings one after the other. */
  public interface Visitor {
    void recording(String name, SplitAndClass place, List<Sensor> sensors) throws IOException;

    /** A zip file that cannot be opened. */
    void damaged(String name, TrainyardException why) throws IOException;

    /** A file that is no sensor of a recording. */
    void unused(String file);

    void note(String sentence);
  }

  /** The content can be unpacked while its recording is visited, and lasts until the next is. */
  public record Sensor(String name, String file, Content content) {}

  /** A table in the archive. */
  @FunctionalInterface
  public interface Content {
    DatasetFile unpack() throws IOException;
  }

  private SensorArchive(UntrustedZipFile zip, Path folder, Predicate<ArchivePath> known) {
    this.zip = zip;
    this.folder = folder;
    this.known = known;
  }

  /**
   * Opens an archive; empty if the file is none, or if its tables are not to be joined.
   *
   * @param folder for what is unpacked
   * @param sensors those of the training data, if these are other recordings
   */
  public static Optional<SensorArchive> open(
      DatasetFile file, Path folder, UploadOptions options, List<String> sensors)
      throws IOException {
    Boolean asked = options.series().joinFiles();
    if (Boolean.FALSE.equals(asked) || !TableArchive.isZip(file)) {
      return Optional.empty();
    }
    Set<String> names = new HashSet<>(sensors);
    SensorArchive archive =
        new SensorArchive(
            UntrustedZipFile.open(file),
            folder,
            table -> asked != null || names.contains(SensorNames.of(table)));
    boolean kept = false;
    try {
      archive.zip.forEach(archive::add);
      kept = archive.hasSensors(!sensors.isEmpty(), options.series().wantsSeries());
      return kept ? Optional.of(archive) : Optional.empty();
    } finally {
      if (!kept) {
        archive.close();
      }
    }
  }

  /** Of other files than tables and zip files, there can be too many to keep. */
  private void add(ArchivePath path, ZipEntry entry) {
    pictures |= path.hasEnding() && path.isPicture();
    if (TableArchive.isTable(path) || path.ending().equals("zip")) {
      files.put(path, entry);
    } else if (others.size() < MAX_OTHERS) {
      others.add(path.file());
    }
  }

  private boolean hasSensors(boolean expected, boolean despitePictures) throws IOException {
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
    Unpacker unpacker = new Unpacker(zip.file().name());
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

  private List<ArchivePath> zips() {
    return files.keySet().stream().filter(file -> file.ending().equals("zip")).toList();
  }

  private List<SensorGroup> groups() {
    return SensorGroup.of(tables(), known).stream().filter(group -> group.named() > 0).toList();
  }

  /**
   * Visits the recordings.
   *
   * @param classes those of the training data, if these are other recordings
   * @param classesByName whether the names of recordings may tell their classes
   */
  public void forEach(List<String> classes, boolean classesByName, Visitor visitor)
      throws IOException {
    List<SensorGroup> groups = groups();
    List<ArchivePath> paths =
        Stream.concat(groups.stream().map(SensorGroup::path), zips().stream()).toList();
    RecordingPlaces places = new RecordingPlaces(paths, classes);
    if (classesByName && classes.isEmpty() && !places.hasClassFolders()) {
      visitor.note(ImportNote.CLASSES_FROM_RECORDINGS.sentence());
    }
    Unpacker unpacker = new Unpacker(zip.file().name());
    reportUnused(groups, zips(), visitor);
    for (SensorGroup group : groups) {
      visit(group, "", places.find(group.path(), classesByName), unpacker, visitor);
    }
    for (ArchivePath path : zips()) {
      SplitAndClass place = places.find(path, classesByName);
      Optional<TrainyardException> damage =
          inside(path, unpacker, inner -> inner.visitAll(place, unpacker, visitor));
      if (damage.isPresent()) {
        visitor.damaged(Words.safe(path.whole()), damage.get());
      }
    }
  }

  private void visitAll(SplitAndClass place, Unpacker unpacker, Visitor visitor)
      throws IOException {
    List<SensorGroup> groups = groups();
    reportUnused(groups, List.of(), visitor);
    if (groups.isEmpty()) {
      visitor.recording(zip.file().name(), place, List.of());
    }
    for (SensorGroup group : groups) {
      visit(group, zip.file().name() + "/", place, unpacker, visitor);
    }
  }

  private void reportUnused(List<SensorGroup> groups, List<ArchivePath> zips, Visitor visitor) {
    others.forEach(visitor::unused);
    Set<ArchivePath> used = new HashSet<>(zips);
    groups.forEach(group -> used.addAll(group.sensors().values()));
    files.keySet().stream()
        .filter(file -> !used.contains(file))
        .forEach(file -> visitor.unused(file.file()));
  }

  private void visit(
      SensorGroup group, String outer, SplitAndClass place, Unpacker unpacker, Visitor visitor)
      throws IOException {
    Path copy = Files.createTempFile(folder, "sensor-", ".staged");
    try {
      List<Sensor> sensors =
          group.sensors().entrySet().stream()
              .map(one -> sensor(one.getKey(), one.getValue(), outer, unpacker, copy))
              .toList();
      String path = group.path().whole();
      visitor.recording(
          path.isEmpty() ? zip.file().name() : outer + Words.safe(path), place, sensors);
    } finally {
      Files.deleteIfExists(copy);
    }
  }

  private Sensor sensor(String name, ArchivePath path, String outer, Unpacker unpacker, Path copy) {
    return new Sensor(
        Words.printable(name), path.file(), () -> unpack(path, outer, unpacker, copy));
  }

  private DatasetFile unpack(ArchivePath path, String outer, Unpacker unpacker, Path copy)
      throws IOException {
    unpacker.unpack(zip, Objects.requireNonNull(files.get(path)), copy);
    return new DatasetFile(copy, outer + Words.safe(path.whole()));
  }

  private interface Action {
    void on(SensorArchive inner) throws IOException;
  }

  /** Acts on a zip file in this one, or returns why it cannot be opened. */
  private Optional<TrainyardException> inside(ArchivePath path, Unpacker unpacker, Action action)
      throws IOException {
    Path copy = Files.createTempFile(folder, "recording-", ".staged");
    try {
      DatasetFile file = unpack(path, "", unpacker, copy);
      UntrustedZipFile opened;
      try {
        opened = UntrustedZipFile.open(file);
      } catch (TrainyardException e) {
        return Optional.of(e);
      }
      try (SensorArchive inner = new SensorArchive(opened, folder, known)) {
        opened.forEach(inner::add);
        action.on(inner);
      }
      return Optional.empty();
    } finally {
      Files.deleteIfExists(copy);
    }
  }

  @Override
  public void close() throws IOException {
    zip.close();
  }
}
