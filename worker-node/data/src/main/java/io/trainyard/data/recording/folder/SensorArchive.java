package io.trainyard.data.recording.folder;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.archive.FolderLayout;
import io.trainyard.data.archive.SplitAndClass;
import io.trainyard.data.archive.Unpacker;
import io.trainyard.data.archive.UntrustedZipFile;
import io.trainyard.data.heuristics.Shares;
import io.trainyard.data.staging.ClassNumbering;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.system.file.PatientFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.io.function.IOSupplier;

/**
 * An untrusted zip archive in which a recording is a folder or a zip file with a table for each
 * sensor, as the apps of phones export it. Not thread-safe.
 */
public final class SensorArchive implements Closeable {
  private final SensorFiles files;
  private final Path folder;

  public interface Visitor {
    void recording(String name, Place place, List<Sensor> sensors) throws IOException;

    void damaged(String name, TrainyardException why) throws IOException;

    void unused(String file);
  }

  /** What the folders tell about a recording and, if they are no classes, what its name does. */
  public record Place(SplitAndClass ofFolders, Optional<String> classInName) {}

  /** The content can be unpacked while its recording is visited, and lasts until the next is. */
  public record Sensor(
      String name, String file, boolean mayBeNotes, IOSupplier<DatasetFile> content) {}

  private SensorArchive(SensorFiles files, Path folder) {
    this.files = files;
    this.folder = folder;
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
    if (Boolean.FALSE.equals(asked) || !UntrustedZipFile.startsLikeOne(file)) {
      return Optional.empty();
    }
    Set<String> names = new HashSet<>(sensors);
    SensorFiles files =
        new SensorFiles(
            UntrustedZipFile.open(file),
            folder,
            table -> asked != null || names.contains(SensorNames.of(table)));
    boolean kept = false;
    try {
      files.list();
      kept = files.hasSensors(!sensors.isEmpty(), options.series().wantsSeries());
      return kept ? Optional.of(new SensorArchive(files, folder)) : Optional.empty();
    } finally {
      if (!kept) {
        files.close();
      }
    }
  }

  /**
   * Visits the recordings.
   *
   * @param classes those of the training data, if these are other recordings
   */
  public void forEach(List<String> classes, Visitor visitor) throws IOException {
    List<SensorGroup> groups = files.groups();
    List<ArchivePath> paths =
        Stream.concat(groups.stream().map(SensorGroup::path), files.zips().stream()).toList();
    RecordingPlaces places = new RecordingPlaces(paths, classes);
    Unpacker unpacker = new Unpacker(files.name());
    files.reportUnused(groups, files.zips(), visitor::unused);
    for (SensorGroup group : groups) {
      visit(group, "", places.find(group.path()), unpacker, visitor);
    }
    for (ArchivePath path : files.zips()) {
      Place place = places.find(path);
      Optional<TrainyardException> damage =
          files.inside(
              path,
              unpacker,
              inner -> new SensorArchive(inner, folder).visitAll(place, unpacker, visitor));
      if (damage.isPresent()) {
        visitor.damaged(Words.safe(path.whole()), damage.get());
      }
    }
  }

  private void visitAll(Place place, Unpacker unpacker, Visitor visitor) throws IOException {
    List<SensorGroup> groups = files.groups();
    files.reportUnused(groups, List.of(), visitor::unused);
    if (groups.isEmpty()) {
      visitor.recording(files.name(), place, List.of());
    }
    for (SensorGroup group : groups) {
      visit(group, files.name() + "/", place, unpacker, visitor);
    }
  }

  private void visit(
      SensorGroup group, String outer, Place place, Unpacker unpacker, Visitor visitor)
      throws IOException {
    Path copy = Files.createTempFile(folder, "sensor-", ".staged");
    try {
      List<Sensor> sensors =
          group.sensors().entrySet().stream()
              .map(entry -> sensor(entry.getKey(), entry.getValue(), outer, unpacker, copy))
              .toList();
      String path = group.path().whole();
      visitor.recording(path.isEmpty() ? files.name() : outer + Words.safe(path), place, sensors);
    } finally {
      PatientFiles.delete(copy);
    }
  }

  private Sensor sensor(String name, ArchivePath path, String outer, Unpacker unpacker, Path copy) {
    return new Sensor(
        Words.printable(name),
        path.file(),
        SensorNames.mayBeNotes(path),
        () -> files.unpack(path, outer, unpacker, copy));
  }

  @Override
  public void close() throws IOException {
    files.close();
  }

  /**
   * The splits and classes of recordings that are folders or zip files themselves. Without folders
   * for the classes, their names tell them, as walk_3 or Walk-2026-01-31_09-30-00.zip.
   */
  private static final class RecordingPlaces {
    private final FolderLayout layout;
    private final List<String> known;
    private final boolean severalStems;
    private final boolean classFolders;

    /**
     * @param known the classes of the training data, if these are other recordings
     */
    RecordingPlaces(List<ArchivePath> recordings, List<String> known) {
      this.known = known;
      this.layout = new FolderLayout(known);
      recordings.forEach(layout::add);
      layout.interpret();
      // A few folders of recordings can have further ones in them.
      long inClass =
          recordings.stream().filter(path -> layout.find(path).className().isPresent()).count();
      this.classFolders = Shares.isMost(inClass, recordings.size());
      this.severalStems = recordings.stream().map(RecordingPlaces::stem).distinct().count() > 1;
    }

    Place find(ArchivePath recording) {
      List<String> whole =
          Stream.concat(recording.folders().stream(), Stream.of(recording.file())).toList();
      SplitAndClass place = layout.find(new ArchivePath(whole, ""));
      if (classFolders) {
        return new Place(place, Optional.empty());
      }
      Optional<String> name =
          Stream.of(severalStems || !known.isEmpty() ? stem(recording) : "", name(recording))
              .filter(candidate -> !candidate.isEmpty() && ClassNumbering.isValidName(candidate))
              .filter(candidate -> known.isEmpty() || known.contains(candidate))
              .findFirst();
      return new Place(SplitAndClass.of(place.split(), Optional.empty()), name);
    }

    /** A file with only a number, such as Gyroscope(1).csv, takes the name of its folder. */
    private static String name(ArchivePath recording) {
      String name = recording.file().replaceFirst("(?i)\\.zip$", "").strip();
      List<String> folders = recording.folders();
      return name.matches("\\(\\d+\\)") && !folders.isEmpty() ? folders.getLast() : name;
    }

    private static String stem(ArchivePath recording) {
      return name(recording).replaceFirst("(?s)[ _.(-]{0,3}\\d.*", "");
    }
  }
}
