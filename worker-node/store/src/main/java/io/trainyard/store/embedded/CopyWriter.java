package io.trainyard.store.embedded;

import io.trainyard.system.file.DiskSync;
import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/** Writes a copy of the data that cannot be computed again. It blocks no writer of the source. */
record CopyWriter(StoreFolder folder) {
  private static final List<String> TABLES =
      List.of(
          "identity",
          "partitions",
          "bookmarks",
          "task_readers",
          "blobs",
          "datasets",
          "dataset_sources",
          "predict_tokens");

  /** Bounds the size and time of a copy. Charts need only the samples. */
  private static final int MAX_HISTORY_ROWS = 500_000;

  private static final int MAX_MEDIA_BYTES = 100_000_000;

  /**
   * Returns the new copy, which is checked and on the disk.
   *
   * @param state null for an empty database
   * @param history the source of metrics and log lines; null for none
   */
  Path write(@Nullable Path state, @Nullable Path history) throws SQLException, IOException {
    Path unfinished = folder.copiesFolder().resolve("unfinished");
    PatientFiles.deleteTree(unfinished);
    try {
      Path draft = unfinished.resolve("copy.db");
      try (Sql sql = Schema.open(draft)) {
        sql.script("PRAGMA journal_mode = DELETE; PRAGMA synchronous = FULL");
        copy(sql, state, CopyWriter::copyState);
        copy(sql, history, CopyWriter::copyHistory);
        DatabaseFile.verify(sql);
      }
      Path copy = PatientFiles.move(draft, folder.nextCopy(), StandardCopyOption.ATOMIC_MOVE);
      DiskSync.folder(folder.copiesFolder());
      return copy;
    } finally {
      PatientFiles.deleteTree(unfinished);
    }
  }

  private static void copy(Sql sql, @Nullable Path source, Database.Change tables)
      throws SQLException, IOException {
    if (source != null) {
      sql.update("ATTACH ? AS source", source.toUri().toASCIIString() + "?mode=ro");
      sql.script("BEGIN");
      tables.run(sql);
      sql.script("COMMIT; DETACH source");
    }
  }

  /** The other topics look as if their records had expired. */
  private static void copyState(Sql sql) throws SQLException {
    sql.script("DELETE FROM main.identity");
    for (String table : TABLES) {
      copyRows(sql, table, "");
    }
    copyRows(sql, "records", "WHERE " + DatabaseFile.JOURNAL);
    sql.script(
        "UPDATE main.partitions SET first_offset = end_offset WHERE NOT " + DatabaseFile.JOURNAL);
    sql.script(
        "UPDATE main.bookmarks SET next_offset = max(next_offset, p.first_offset) FROM main.partitions p WHERE p.topic = bookmarks.topic AND p.part = bookmarks.part");
  }

  private static void copyHistory(Sql sql) throws SQLException {
    copyRows(sql, "run_metric_samples", "");
    for (String table : List.of("run_metrics", "run_logs")) {
      if (sql.number(
              "SELECT count(*) FROM (SELECT 1 FROM source." + table + " LIMIT ?)", MAX_HISTORY_ROWS)
          < MAX_HISTORY_ROWS) {
        copyRows(sql, table, "");
      }
    }
    // A copy that version 0.7.0 wrote lacks the table.
    if (sql.number("SELECT count(*) FROM source.sqlite_schema WHERE name = 'run_media'") > 0
        && sql.number("SELECT total(bytes) FROM source.run_media") < MAX_MEDIA_BYTES) {
      copyRows(sql, "run_media", "");
    }
  }

  private static void copyRows(Sql sql, String table, String condition) throws SQLException {
    try {
      sql.script(
          "INSERT INTO main.%1$s SELECT * FROM source.%1$s %2$s".formatted(table, condition));
    } catch (SQLiteException e) {
      // Both tables have the same constraints, so only a damaged row can break one.
      throw e.getErrorCode() == SQLiteErrorCode.SQLITE_CONSTRAINT.code
          ? new SQLiteException(e.getMessage(), SQLiteErrorCode.SQLITE_CORRUPT)
          : e;
    }
  }
}
