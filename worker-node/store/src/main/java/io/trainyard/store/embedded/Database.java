package io.trainyard.store.embedded;

import io.trainyard.contract.error.TrainyardException;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;

/**
 * The SQLite file that the nodes of one computer share. In WAL mode, readers never wait, and a
 * process that is killed leaves only whole transactions. Blocking; thread-safe.
 */
final class Database implements AutoCloseable {
  private final Path file;
  private final Sql writer;
  private final Deque<Sql> idleReaders = new ConcurrentLinkedDeque<>();
  private volatile boolean closed;
  private volatile Optional<String> lastWriteFailure = Optional.empty();

  interface Query<T> {
    T run(Sql sql) throws SQLException, IOException;
  }

  interface Change {
    void run(Sql sql) throws SQLException, IOException;
  }

  /** When a transaction is safe from a power cut. Each is safe from the end of the process. */
  enum Durability {
    /** Before the call returns, together with all earlier transactions of any process. */
    AT_ONCE("FULL"),
    /** The change reaches the disk with the next one that is synced. */
    LATER("NORMAL");

    private final String synchronous;

    Durability(String synchronous) {
      this.synchronous = synchronous;
    }
  }

  private Database(Path file, Sql writer) {
    this.file = file;
    this.writer = writer;
  }

  /** Creates the file and its tables if the folder has no data yet. */
  static Database open(Path folder) {
    StoreFolder store = new StoreFolder(folder);
    Path file = store.database();
    try {
      if (store.lacksDatabase()) {
        throw StorageFailure.missing(file);
      }
      return new Database(file, Schema.open(file));
    } catch (SQLException | IOException e) {
      throw StorageFailure.of(file, e);
    }
  }

  <T> T read(Query<T> query) {
    try {
      Sql sql = Objects.requireNonNullElseGet(idleReaders.poll(), this::connect);
      try {
        return query.run(sql);
      } finally {
        idleReaders.push(sql);
        if (closed) {
          closeReaders();
        }
      }
    } catch (SQLException | IOException e) {
      throw failure(e);
    }
  }

  <T> List<T> query(String query, Sql.RowReader<T> reader, Object... values) {
    return read(sql -> sql.query(query, reader, values));
  }

  void update(Durability durability, String statement, Object... values) {
    change(durability, sql -> sql.update(statement, values));
  }

  /** A connection that the caller closes. */
  Sql connect() {
    try {
      if (closed) {
        throw new SQLException("it is closed");
      }
      return new Sql(file);
    } catch (SQLException e) {
      throw failure(e);
    }
  }

  void change(Durability durability, Change change) {
    var _ =
        write(
            durability,
            sql -> {
              change.run(sql);
              return true;
            });
  }

  /** Runs one transaction, during which no other thread or process writes. */
  synchronized <T> T write(Durability durability, Query<T> transaction) {
    try {
      writer.script("PRAGMA synchronous = " + durability.synchronous + "; BEGIN IMMEDIATE");
      try {
        T result = transaction.run(writer);
        writer.script("COMMIT");
        lastWriteFailure = Optional.empty();
        return result;
      } catch (SQLException | IOException | RuntimeException | Error e) {
        // An open transaction would keep all processes from writing.
        rollBack(e);
        throw e;
      }
    } catch (SQLException | IOException e) {
      TrainyardException failure = failure(e);
      lastWriteFailure = Optional.ofNullable(failure.getMessage());
      throw failure;
    }
  }

  /** Returns empty if the last transaction of this process has succeeded. */
  Optional<String> lastWriteFailure() {
    return lastWriteFailure;
  }

  private void rollBack(Throwable cause) {
    try {
      writer.script("ROLLBACK");
    } catch (SQLException e) {
      // After some failures, such as a full disk, SQLite has done this already.
      cause.addSuppressed(e);
    }
  }

  /** Gives some of the space of deleted rows back to the file system; false if none is left. */
  boolean shrink() {
    if (freePages() == 0) {
      return false;
    }
    change(Durability.LATER, sql -> sql.script("PRAGMA incremental_vacuum(1000)"));
    checkpoint();
    return freePages() > 0;
  }

  private long freePages() {
    return read(sql -> sql.number("PRAGMA freelist_count"));
  }

  /** Only this shortens the file, and SQLite does it by itself only after many writes. */
  private synchronized void checkpoint() {
    try {
      var _ = writer.number("PRAGMA wal_checkpoint(PASSIVE)");
    } catch (SQLException e) {
      throw failure(e);
    }
  }

  TrainyardException failure(Exception cause) {
    return StorageFailure.of(file, cause);
  }

  private void closeReaders() throws SQLException {
    for (Sql sql = idleReaders.poll(); sql != null; sql = idleReaders.poll()) {
      sql.close();
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    try (writer) {
      closeReaders();
    } catch (SQLException e) {
      throw failure(e);
    }
  }
}
