package io.trainyard.data.folder;

import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.archive.SplitName;
import io.trainyard.data.item.Split;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** What tables say about each file that they list, such as its label or its group. */
final class ListedValues<T> {
  private static final int CACHED_FOLDERS = 1000;

  private final Map<FileListing, Map<String, T>> byTable = new LinkedHashMap<>();
  private final FileNames files;
  private final Map<List<String>, List<Near>> byFolder = new HashMap<>();

  private record Near(FileListing table, int nearness) {}

  record Found<T>(FileListing table, T value) {}

  ListedValues(FileNames files) {
    this.files = files;
  }

  /** Returns a table's values by file name. Fill it before the first {@link #find}. */
  Map<String, T> of(FileListing table) {
    return byTable.computeIfAbsent(table, first -> new HashMap<>());
  }

  Set<FileListing> tables() {
    return byTable.keySet();
  }

  Stream<T> values() {
    return byTable.values().stream().flatMap(values -> values.values().stream());
  }

  /** The nearest table that lists the file decides, and of several the first. */
  Optional<Found<T>> find(ArchivePath file, Split split) {
    if (byFolder.size() > CACHED_FOLDERS) {
      byFolder.clear();
    }
    Map<NameForm, List<String>> names = new EnumMap<>(NameForm.class);
    for (Near near : byFolder.computeIfAbsent(file.folders(), this::nearestFirst)) {
      FileListing table = near.table();
      for (String name : names.computeIfAbsent(table.form(), form -> table.namesOf(file))) {
        T value = of(table).get(name);
        if (value != null
            && table.reach().means(name, file.folders())
            && (files.namesakes() == 0 || means(table, name, split))) {
          return Optional.of(new Found<>(table, value));
        }
      }
    }
    return Optional.empty();
  }

  private List<Near> nearestFirst(List<String> folders) {
    return tables().stream()
        .filter(table -> table.reach().reaches(folders))
        .map(table -> new Near(table, table.reach().nearness(folders)))
        .sorted(Comparator.comparingInt(Near::nearness).reversed())
        .toList();
  }

  /**
   * Among files of the same name, a table means those of its own split, unless a path names another
   * one.
   */
  private boolean means(FileListing table, String name, Split split) {
    boolean inSplit =
        table.path().folders().stream().map(SplitName::of).anyMatch(Optional.of(split)::equals);
    return SplitName.of(name.substring(0, name.lastIndexOf('/') + 1))
            .or(table::split)
            .orElse(
                FileNames.areNumberedAnew(files.namesakes()) && !inSplit ? Split.TRAINING : split)
        == split;
  }
}
