package io.trainyard.store.embedded;

import io.trainyard.contract.topic.Topics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/** Examines a database or a copy, also while nodes use it, and never changes its content. */
record DatabaseFile(Path path) {
  static final String JOURNAL = "topic = '" + Topics.JOURNAL.name() + "'";
  private static final int HEADER_BYTES = 100;

  /** Does not open an empty file, because SQLite would delete its write-ahead log. */
  boolean hasTables() throws SQLException, IOException {
    return Files.exists(path)
        && Files.size(path) >= HEADER_BYTES
        && read(sql -> Schema.knownFormat(sql, path)) > 0;
  }

  /** Reads the whole file. */
  boolean isIntact() throws SQLException, IOException {
    return holdsUndamaged(sql -> {
      Schema.knownFormat(sql, path);
      verify(sql);
      return true;
    });
  }

  /** Throws SQLITE_CORRUPT for damage, and also if the journal has lost records. */
  static void verify(Sql sql) throws SQLException {
    boolean intact =
        sql.query("PRAGMA main.quick_check(1)", row -> row.getString(1)).equals(List.of("ok"))
            && sql.number("SELECT count(*) FROM main.identity") == 1
            && sql.number(
                    "SELECT (SELECT count(*) FROM main.records WHERE "
                        + JOURNAL
                        + ") - total(end_offset - first_offset) FROM main.partitions WHERE "
                        + JOURNAL)
                == 0;
    if (!intact) {
      throw new SQLiteException("the check has found damage", SQLiteErrorCode.SQLITE_CORRUPT);
    }
  }

  /** Whether this journal begins with the whole journal of the other. False if one is damaged. */
  boolean continues(DatabaseFile earlier) throws SQLException, IOException {
    return earlier.holdsUndamaged(other -> {
      long last =
          other.number("SELECT coalesce(max(record_offset), -1) FROM records WHERE " + JOURNAL);
      return stamp(other, last).equals(read(own -> stamp(own, last)));
    });
  }

  private static List<String> stamp(Sql sql, long offset) throws SQLException {
    return sql.query(
        "SELECT id FROM identity UNION ALL SELECT at || hex(value) FROM records WHERE "
            + JOURNAL
            + " AND part = 0 AND record_offset = ?",
        row -> row.getString(1),
        offset);
  }

  /** Changes with runs, their history, datasets and tokens, but not with heartbeats. */
  static List<String> revision(Sql sql) throws SQLException {
    return sql.query(
        "SELECT id FROM identity UNION ALL SELECT end_offset FROM partitions WHERE "
            + JOURNAL
            + " UNION ALL SELECT description FROM datasets UNION ALL SELECT hash || revoked FROM predict_tokens"
            + " UNION ALL SELECT total(length(sample)) FROM run_metric_samples ORDER BY 1",
        row -> row.getString(1));
  }

  /** Returns false also if the query meets damage. */
  boolean holdsUndamaged(Database.Query<Boolean> condition) throws SQLException, IOException {
    try {
      return read(condition);
    } catch (SQLException e) {
      if (StorageFailure.isDamage(e)) {
        return false;
      }
      throw e;
    }
  }

  <T> T read(Database.Query<T> query) throws SQLException, IOException {
    try (Sql sql = Sql.readOnly(path)) {
      return query.run(sql);
    } catch (SQLiteException e) {
      if (e.getResultCode() != SQLiteErrorCode.SQLITE_READONLY_ROLLBACK) {
        throw e;
      }
    }
    // A crash during the change to WAL mode leaves a transaction that only a writer can roll back.
    try (Sql sql = new Sql(path)) {
      return query.run(sql);
    }
  }
}
