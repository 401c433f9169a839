package io.trainyard.data.folder;

import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.archive.SplitAndClass;
import io.trainyard.data.item.SeedMixer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The names of an archive's items, or of a sample of them, by which a table may list them. */
final class FileNames {
  private static final int SAMPLED = 10_000;

  /** This lets the table of a small folder find some of its files in any sample. */
  private static final int FIRST_OF_FOLDER = 5;

  /** Fewer names can repeat by chance. */
  private static final int NUMBERED_ANEW = 3;

  private final Map<String, SplitAndClass> places = new HashMap<>();
  private final Map<String, List<List<String>>> folders = new HashMap<>();
  private final Map<List<String>, Integer> sizes = new HashMap<>();
  private final int step;
  private int files;
  private int namesakes;
  private String example = "";

  /** Takes the number of all items. */
  FileNames(long items) {
    step = (int) (1 + items / SAMPLED);
  }

  /** The sample is drawn by name, so that it has all files of one name, wherever they lie. */
  void add(ArchivePath file, SplitAndClass place, FileKind kind) {
    example = files++ == 0 ? file.toString() : example;
    String name = kind.stem(file.file());
    boolean drawn = isDrawn(name);
    namesakes += drawn && places.getOrDefault(name, place).split() != place.split() ? 1 : 0;
    if (drawn || sizes.merge(file.folders(), 1, Integer::sum) <= FIRST_OF_FOLDER) {
      for (NameForm form : List.of(NameForm.AS_WRITTEN, NameForm.UPLOADED)) {
        for (String key : form.ofFile(file, kind)) {
          places.put(key, place);
          folders.computeIfAbsent(key, first -> new ArrayList<>(1)).add(file.folders());
        }
      }
    }
  }

  /** Returns whether the sample has all files with this name. */
  boolean isDrawn(String name) {
    String stem = name.substring(name.lastIndexOf('/') + 1);
    return Math.floorMod(SeedMixer.mix(stem.hashCode()), step) == 0;
  }

  /** Where the files of the sample with this name lie. */
  List<List<String>> foldersOf(String name) {
    return folders.getOrDefault(name, List.of());
  }

  /** Whether so many repeated names show that each folder or split counts its files anew. */
  static boolean areNumberedAnew(int repeated) {
    return repeated >= NUMBERED_ANEW;
  }

  /** Returns empty if no file of the sample has this name. */
  Optional<SplitAndClass> find(String name) {
    return Optional.ofNullable(places.get(name));
  }

  Stream<String> folderClasses() {
    return places.values().stream().flatMap(place -> place.className().stream());
  }

  int files() {
    return files;
  }

  /** How many files such as test/1.jpg have a namesake in another split, such as train/1.jpg. */
  int namesakes() {
    return namesakes;
  }

  String example() {
    return example;
  }
}
