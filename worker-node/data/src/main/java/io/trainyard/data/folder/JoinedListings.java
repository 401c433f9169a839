package io.trainyard.data.folder;

import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.archive.SplitName;
import io.trainyard.data.item.Split;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The tables that list new files, one below the other, with the columns of all. */
final class JoinedListings {
  /** The name of an added column that tells apart the rows of folders with the same file names. */
  private static final String SOURCE = "table";

  private final Map<FileListing, Map<String, ArchivePath>> tables = new LinkedHashMap<>();
  private final List<String> columns = new ArrayList<>();
  private final Map<String, Integer> positions = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
  private final Set<ArchivePath> unlisted;
  private final FileListing first;
  private final boolean namesSource;

  @FunctionalInterface
  interface RowVisitor {
    /** The file is null if none has the name. */
    void visit(String name, @Nullable ArchivePath file, List<String> cells) throws IOException;
  }

  /** Takes at least one table. */
  JoinedListings(List<FileListing> all, Set<ArchivePath> files) throws IOException {
    this.first = all.stream().filter(JoinedListings::isTest).findFirst().orElse(all.get(0));
    this.unlisted = new LinkedHashSet<>(files);
    NamedFiles named = new NamedFiles(files);
    add(first, named.of(first));
    for (FileListing table : all) {
      if (table != first && isTest(table) == isTest(first) && table.namesFilesLike(first)) {
        add(table, named.of(table));
      }
    }
    // The folder of a competition also has the training files, which nobody asks about.
    for (FileListing table : all) {
      if (isTest(first) && !isTest(table) && table.split().isPresent()) {
        named.of(table).values().forEach(unlisted::remove);
      }
    }
    this.namesSource = tables.size() > 1 && find(SOURCE) < 0;
    if (namesSource) {
      addColumn(SOURCE);
    }
  }

  private static boolean isTest(FileListing table) {
    return table.split().equals(Optional.of(Split.TEST));
  }

  /** A further table counts only if it lists further files. */
  private void add(FileListing table, Map<String, ArchivePath> named) {
    if (table == first || named.values().stream().anyMatch(unlisted::contains)) {
      tables.put(table, named);
      named.values().forEach(unlisted::remove);
      List<String> header = table.rows().columns();
      for (int at = 0; at < header.size(); at++) {
        if (table == first || position(table, at) < 0) {
          addColumn(header.get(at));
        }
      }
    }
  }

  private void addColumn(String name) {
    positions.putIfAbsent(name, columns.size());
    columns.add(name);
  }

  private int position(FileListing table, int column) {
    if (table == first) {
      return column;
    }
    return column == table.nameColumn()
        ? first.nameColumn()
        : find(table.rows().columns().get(column));
  }

  Set<FileListing> tables() {
    return tables.keySet();
  }

  List<String> columns() {
    return columns;
  }

  /** Returns the position of the column, or -1 if all tables lack it. */
  int find(String column) {
    return positions.getOrDefault(column, -1);
  }

  /** A file has the rows of the first table that lists it. Unlisted files come last. */
  void forEach(RowVisitor visitor) throws IOException {
    Set<ArchivePath> done = new HashSet<>();
    for (var table : tables.entrySet()) {
      visit(table.getKey(), table.getValue(), done, visitor);
      done.addAll(table.getValue().values());
    }
    for (ArchivePath file : unlisted) {
      visitor.visit(file.whole(), file, spread(List.of(file.whole()), first.nameColumn()));
    }
  }

  private void visit(
      FileListing table, Map<String, ArchivePath> named, Set<ArchivePath> done, RowVisitor visitor)
      throws IOException {
    int[] places =
        IntStream.range(0, table.rows().columns().size()).map(at -> position(table, at)).toArray();
    table
        .rows()
        .forEach(row -> {
          ArchivePath file = named.get(table.nameIn(row));
          List<String> cells = spread(row, places);
          if (namesSource) {
            cells.set(find(SOURCE), table.path().whole());
          }
          if (!done.contains(file)) {
            visitor.visit(table.written(row), file, cells);
          }
        });
  }

  private List<String> spread(List<String> row, int... places) {
    List<String> cells = new ArrayList<>(Collections.nCopies(columns.size(), ""));
    IntStream.range(0, places.length).forEach(at -> cells.set(places[at], row.get(at)));
    return cells;
  }

  /** Finds the files that the rows of tables mean. Not thread-safe. */
  private static final class NamedFiles {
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
          .forEach(row ->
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
              .reduce((first, later) ->
                  split.filter(candidate -> liesIn(later, candidate)).isPresent() ? later : first);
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
}
