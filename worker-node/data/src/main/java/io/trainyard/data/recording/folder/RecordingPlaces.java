package io.trainyard.data.recording.folder;

import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.archive.FolderLayout;
import io.trainyard.data.archive.SplitAndClass;
import io.trainyard.data.heuristics.Shares;
import io.trainyard.data.staging.ClassNumbering;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The splits and classes of recordings that are folders or zip files themselves. Without folders
 * for the classes, their names tell them, as walk_3 or Walk-2026-01-31_09-30-00.zip.
 */
final class RecordingPlaces {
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

  SensorArchive.Place find(ArchivePath recording) {
    List<String> whole =
        Stream.concat(recording.folders().stream(), Stream.of(recording.file())).toList();
    SplitAndClass place = layout.find(new ArchivePath(whole, ""));
    if (classFolders) {
      return new SensorArchive.Place(place, Optional.empty());
    }
    Optional<String> name =
        Stream.of(severalStems || !known.isEmpty() ? stem(recording) : "", name(recording))
            .filter(candidate -> !candidate.isEmpty() && ClassNumbering.isValidName(candidate))
            .filter(candidate -> known.isEmpty() || known.contains(candidate))
            .findFirst();
    return new SensorArchive.Place(SplitAndClass.of(place.split(), Optional.empty()), name);
  }

  /** A file with only a number, such as Gyroscope(1).csv, takes the name of its folder. */
  private static String name(ArchivePath recording) {
    String name = recording.file().replaceFirst("(?i)\\.zip$", "").strip();
    List<String> folders = recording.folders();
    return name.matches("\\(\\d+\\)") && !folders.isEmpty()
        ? folders.get(folders.size() - 1)
        : name;
  }

  private static String stem(ArchivePath recording) {
    return name(recording).replaceFirst("(?s)[ _.(-]{0,3}\\d.*", "");
  }
}
