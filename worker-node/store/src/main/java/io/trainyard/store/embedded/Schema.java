package io.trainyard.store.embedded;

import io.trainyard.contract.codec.DataFormat;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.system.file.Resources;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.util.Objects;

/** Creates the tables of the database, and refuses those of a newer version. */
final class Schema {
  /** Kept in SQLite's {@code user_version}; 0 is a file without tables. */
  static final int FORMAT = DataFormat.CURRENT;

  private Schema() {}

  /**
   * Returns a connection for writing. Nodes take turns, because SQLite does not wait for its own
   * lock when it changes to WAL mode.
   */
  static synchronized Sql open(Path file) throws SQLException, IOException {
    Files.createDirectories(Objects.requireNonNull(file.getParent()));
    try (FileChannel turn =
        FileChannel.open(
            file.resolveSibling("open.lock"),
            StandardOpenOption.CREATE,
            StandardOpenOption.WRITE)) {
      var _ = turn.lock();
      Sql sql = new Sql(file);
      try {
        prepare(sql, file);
        return sql;
      } catch (SQLException | IOException | RuntimeException e) {
        sql.close();
        throw e;
      }
    }
  }

  static long knownFormat(Sql sql, Path file) throws SQLException {
    long format = sql.number("PRAGMA user_version");
    if (format > FORMAT) {
      throw new TrainyardException(
          ErrorCode.INTERNAL,
          "UPGRADE NEEDED: a newer Trainyard wrote %s (format %d, this one reads %d)."
              .formatted(file, format, FORMAT));
    }
    return format;
  }

  private static void prepare(Sql sql, Path file) throws SQLException, IOException {
    long format = knownFormat(sql, file);
    // On macOS, only a full sync reaches the disk. The log file shrinks back to 16 MB.
    sql.script("PRAGMA fullfsync = ON; PRAGMA journal_size_limit = 16000000");
    if (format == 0) {
      sql.script("PRAGMA auto_vacuum = INCREMENTAL; PRAGMA journal_mode = WAL");
      sql.script(
          "BEGIN IMMEDIATE;\n%s PRAGMA user_version = %d; COMMIT"
              .formatted(Resources.text(Schema.class, "schema.sql"), FORMAT));
    } else {
      // A copy is a single file until it becomes the database.
      sql.script("PRAGMA journal_mode = WAL");
      if (format < FORMAT) {
        sql.script("PRAGMA user_version = " + FORMAT);
      }
    }
    sql.script(Resources.text(Schema.class, "added.sql"));
  }
}
