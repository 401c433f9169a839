package io.trainyard.data.folder;

import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.archive.SplitName;
import io.trainyard.data.item.Split;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the files that the rows of tables mean. Not thread-safe. */
final class NamedFiles {
  private final Collection<ArchivePath> files;
  private final Map<NameForm, Map<String, List<ArchivePath>>> byForm =
      new EnumMap<>(NameForm.class);

  NamedFiles(Collection<ArchivePath> files) {
    this.files = files;
  }

  /** Returns the files by {@link FileListing#nameIn}; missing files have no entry. */
  Map<String, ArchivePath> of(FileListing table) throws IOException {
    Map<String, ArchivePath> named = new HashMap<>();
    Optional<Split> split = table.split();
    table
        .rows()
        .forEach(
            row ->
                named.computeIfAbsent(
                    table.nameIn(row), name -> find(table, split, name).orElse(null)));
    return named;
  }

  /** Of train/1.jpg and test/1.jpg, test.csv means the second. */
  private Optional<ArchivePath> find(FileListing table, Optional<Split> split, String name) {
    // Looking beside the table first avoids a search through all files of that name.
    List<ArchivePath> beside =
        table.reach().isLocal()
            ? meant(table, new ArchivePath(table.path().folders(), name).whole(), name)
            : List.of();
    return (beside.isEmpty() ? meant(table, name, name) : beside)
        .stream()
            .reduce(
                (first, later) ->
                    split.filter(candidate -> liesIn(later, candidate)).isPresent()
                        ? later
                        : first);
  }

  private static boolean liesIn(ArchivePath file, Split split) {
    return file.folders().stream().map(SplitName::of).anyMatch(Optional.of(split)::equals);
  }

  private List<ArchivePath> meant(FileListing table, String path, String name) {
    return byForm
        .computeIfAbsent(table.form(), form -> index(table))
        .getOrDefault(path, List.of())
        .stream()
        .filter(file -> table.reach().means(name, file.folders()))
        .toList();
  }

  private Map<String, List<ArchivePath>> index(FileListing table) {
    Map<String, List<ArchivePath>> index = new HashMap<>();
    for (ArchivePath file : files) {
      table
          .namesOf(file)
          .forEach(name -> index.computeIfAbsent(name, first -> new ArrayList<>(1)).add(file));
    }
    return index;
  }
}
