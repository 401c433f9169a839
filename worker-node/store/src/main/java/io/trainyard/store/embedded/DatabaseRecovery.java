package io.trainyard.store.embedded;

import io.trainyard.contract.cluster.DatabaseReport;
import io.trainyard.contract.cluster.DatabaseReport.State;
import io.trainyard.system.file.DiskSync;
import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks the database of a folder, and replaces it with the best that is left. Blocking. */
public final class DatabaseRecovery {
  private final StoreFolder folder;
  private final DatabaseFile database;
  private final Clock clock;

  /**
   * @param result what the user gets from these sources, and what is lost
   */
  private record Source(@Nullable Path state, @Nullable Path history, String result) {}

  public DatabaseRecovery(Path root, Clock clock) {
    this.folder = new StoreFolder(root.toAbsolutePath());
    this.database = new DatabaseFile(folder.database());
    this.clock = clock;
  }

  /** Changes nothing; nodes may run. */
  public DatabaseReport check() {
    try {
      return examine();
    } catch (SQLException | IOException e) {
      if (StorageFailure.isDamage(e)) {
        return report(State.BROKEN, "is damaged");
      }
      throw StorageFailure.of(database.path(), e);
    }
  }

  private DatabaseReport examine() throws SQLException, IOException {
    if (folder.lacksDatabase()) {
      return report(State.BROKEN, "is missing or empty");
    } else if (!database.hasTables()) {
      return report(State.INTACT, "is created at the next start");
    } else if (!database.isIntact()) {
      return report(State.BROKEN, "is damaged");
    } else if (newerCopy(database).isPresent()) {
      return report(State.OUTDATED, "is older than its automatic copy");
    }
    return hasUnknownFiles()
        ? report(State.INCOMPLETE, "does not know all stored files")
        : report(State.INTACT, "is intact");
  }

  private DatabaseReport report(State state, String finding) {
    return new DatabaseReport(state, "The database " + database.path() + " " + finding);
  }

  /** A model whose record was restored from its file still lacks its run. */
  private boolean hasUnknownFiles() throws SQLException, IOException {
    List<String> files = BlobFiles.idsIn(folder.blobs());
    return !Set.copyOf(
            database.read(sql ->
                sql.query(
                    "SELECT id FROM blobs WHERE record ->> 'kind' != 'MODEL' OR record ->> '$.attributes.run' NOT NULL",
                    row -> row.getString(1))))
        .containsAll(files);
  }

  private Optional<Path> newerCopy(DatabaseFile than) throws SQLException, IOException {
    for (Path path : folder.copies()) {
      DatabaseFile copy = new DatabaseFile(path);
      if (copy.continues(than) && !than.continues(copy) && copy.isIntact()) {
        return Optional.of(path);
      }
    }
    return Optional.empty();
  }

  /** Leaves a usable database as it is. No node may run. */
  public DatabaseReport restore() {
    DatabaseReport found = check();
    if (!found.needsReplacing()) {
      return found;
    }
    try {
      String result =
          writeCopy(
              found.state() == State.OUTDATED
                  ? List.of(ofCopy(newerCopy(database).orElseThrow()))
                  : sources());
      return new DatabaseReport(
          State.INTACT, found.text() + ". " + result + install(folder.copies().get(0)));
    } catch (SQLException | IOException e) {
      throw StorageFailure.of(database.path(), e);
    }
  }

  /** Returns the best source first. Damage often spares the small tables that matter most. */
  private List<Source> sources() throws SQLException, IOException {
    List<Path> copies = folder.copies();
    List<Source> sources = new ArrayList<>();
    Path own = database.path();
    if (own.toFile().length() > 1
        && (copies.isEmpty() || !isAheadOfDatabase(new DatabaseFile(copies.get(0))))) {
      String read = "All runs, datasets and tokens could still be read from it";
      sources.add(new Source(own, own, read));
      copies.forEach(copy ->
          sources.add(new Source(own, copy, read + ", but not the latest metrics and logs")));
      sources.add(new Source(own, null, read + ", but no metrics and logs"));
    }
    for (Path copy : copies) {
      // The latest copy may be that of an older database which was put back.
      sources.add(ofCopy(newerCopy(new DatabaseFile(copy)).orElse(copy)));
    }
    return sources;
  }

  private boolean isAheadOfDatabase(DatabaseFile copy) throws SQLException, IOException {
    return !database.continues(copy) && copy.isIntact();
  }

  private Source ofCopy(Path copy) throws IOException {
    String time = format("yyyy-MM-dd HH:mm:ss z", Files.getLastModifiedTime(copy).toInstant());
    return new Source(
        copy,
        copy,
        "The copy of "
            + time
            + " has replaced it. Later changes to names, labels and tokens are lost, so revoke again any token that you have revoked since");
  }

  private String writeCopy(List<Source> sources) throws SQLException, IOException {
    CopyWriter writer = new CopyWriter(folder);
    for (Source source : sources) {
      try {
        writer.write(source.state(), source.history());
        return source.result();
      } catch (SQLException e) {
        if (!StorageFailure.isDamage(e)) {
          throw e;
        }
      }
    }
    writer.write(null, null);
    return "There is no usable copy, so a new one has replaced it. Names, labels, tokens, searches, metrics, logs and runs without a model are lost";
  }

  /** The database file goes first and comes last, so it never meets another's write-ahead log. */
  private String install(Path copy) throws IOException {
    Path draft =
        Files.copy(
            copy, folder.root().resolve("unfinished.db"), StandardCopyOption.REPLACE_EXISTING);
    DiskSync.file(draft);
    Path aside =
        folder.root().resolve("replaced-" + format("yyyyMMdd-HHmmss-SSS", clock.instant()));
    for (String ending : List.of("", "-wal", "-shm", "-journal")) {
      Path file = Path.of(database.path() + ending);
      if (Files.exists(file)) {
        PatientFiles.move(file, Files.createDirectories(aside).resolve(file.getFileName()));
        DiskSync.folder(aside);
      }
    }
    DiskSync.folder(folder.root());
    PatientFiles.move(draft, database.path(), StandardCopyOption.ATOMIC_MOVE);
    DiskSync.folder(folder.root());
    return Files.exists(aside) ? ". The old files stay in " + aside : "";
  }

  private String format(String pattern, Instant time) {
    return DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH)
        .format(time.atZone(clock.getZone()));
  }
}
