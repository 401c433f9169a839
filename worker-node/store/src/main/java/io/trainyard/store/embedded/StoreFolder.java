package io.trainyard.store.embedded;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The files of the embedded mode. */
record StoreFolder(Path root) {
  private static final String COPY = "trainyard-\\d{9}\\.db";
  private static final String SET_ASIDE =
      "replaced-.*|(?!trainyard\\.db(-wal|-shm)?$).*(trainyard|\\.db).*";

  Path database() {
    return root.resolve("trainyard.db");
  }

  Path blobs() {
    return root.resolve("blobs");
  }

  Path copiesFolder() {
    return root.resolve("copies");
  }

  /** The newest first. They are numbered, because a clock can go back. */
  List<Path> copies() throws IOException {
    if (!Files.isDirectory(copiesFolder())) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(copiesFolder())) {
      return files
          .filter(file -> file.getFileName().toString().matches(COPY))
          .sorted(Comparator.reverseOrder())
          .toList();
    }
  }

  Path nextCopy() throws IOException {
    long last =
        copies().stream()
            .findFirst()
            .map(file -> Long.parseLong(file.getFileName().toString().replaceAll("\\D", "")))
            .orElse(0L);
    return copiesFolder().resolve(String.format(Locale.ROOT, "trainyard-%09d.db", last + 1));
  }

  /**
   * Returns what a recovery or the user set aside, and copies that the journal does not continue.
   */
  List<Path> otherDatabases() throws IOException, SQLException {
    List<Path> others = new ArrayList<>();
    try (Stream<Path> files = Files.list(root)) {
      files
          .filter(file -> file.getFileName().toString().matches(SET_ASIDE))
          .sorted()
          .forEach(others::add);
    }
    for (Path copy : copies()) {
      if (!new DatabaseFile(database()).continues(new DatabaseFile(copy))) {
        others.add(copy);
      }
    }
    return others;
  }

  /** Returns whether other files show that there once was a database. */
  boolean lacksDatabase() throws IOException, SQLException {
    return (Files.exists(blobs()) || !copies().isEmpty())
        && !new DatabaseFile(database()).hasTables();
  }
}
