package io.trainyard.data.folder;

import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.archive.SplitAndClass;
import io.trainyard.data.item.SeedMixer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The names of an archive's items, or of a sample of them, by which a table may list them. */
final class FileNames {
  private static final int SAMPLED = 10_000;

  private final Map<String, SplitAndClass> places = new HashMap<>();
  private final int step;
  private int files;
  private int namesakes;
  private String example = "";

  /** Takes the number of all items. */
  FileNames(long items) {
    step = (int) (1 + items / SAMPLED);
  }

  /** The name decides, so that files of one name are all in the sample, wherever they lie. */
  void add(ArchivePath file, SplitAndClass place, FileKind kind) {
    example = files++ == 0 ? file.toString() : example;
    String name = kind.stem(file.file());
    if (Math.floorMod(SeedMixer.mix(name.hashCode()), step) == 0) {
      namesakes += places.getOrDefault(name, place).split() == place.split() ? 0 : 1;
      NameForm.AS_WRITTEN.ofFile(file, kind).forEach(key -> places.put(key, place));
      NameForm.UPLOADED.ofFile(file, kind).forEach(key -> places.put(key, place));
    }
  }

  /** Empty if no file of the sample has this name. */
  Optional<SplitAndClass> find(String name) {
    return Optional.ofNullable(places.get(name));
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
