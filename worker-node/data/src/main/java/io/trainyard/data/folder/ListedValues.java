package io.trainyard.data.folder;

import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.archive.SplitName;
import io.trainyard.data.item.Split;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** What tables say about each file that they list, such as its label or its group. */
final class ListedValues<T> {
  /** From so many namesakes on, each split counts its files anew. */
  private static final int NUMBERED_ANEW = 3;

  private final Map<FileListing, Map<String, T>> byTable = new LinkedHashMap<>();
  private final FileNames files;

  /** A value, and the table that has it. */
  record Found<T>(FileListing table, T value) {}

  ListedValues(FileNames files) {
    this.files = files;
  }

  /** By the name of a file; the caller fills it. */
  Map<String, T> of(FileListing table) {
    return byTable.computeIfAbsent(table, first -> new HashMap<>());
  }

  Set<FileListing> tables() {
    return byTable.keySet();
  }

  Stream<T> values() {
    return byTable.values().stream().flatMap(values -> values.values().stream());
  }

  /** The first table that lists the file decides. */
  Optional<Found<T>> find(ArchivePath file, Split split) {
    return tables().stream()
        .flatMap(
            table ->
                table.namesOf(file).stream()
                    .filter(name -> files.namesakes() == 0 || means(table, name, split))
                    .map(of(table)::get)
                    .filter(Objects::nonNull)
                    .map(value -> new Found<>(table, value)))
        .findFirst();
  }

  /** Of namesakes, a table means those of its own split, unless a path names another one. */
  private boolean means(FileListing table, String name, Split split) {
    return SplitName.of(name.substring(0, name.lastIndexOf('/') + 1))
            .or(table::split)
            .orElse(files.namesakes() < NUMBERED_ANEW ? split : Split.TRAINING)
        == split;
  }
}
